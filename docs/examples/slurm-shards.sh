#!/bin/sh
# Spreads a simulation over a Slurm array. A second job waits until all tasks have ended, failed or not, and merges their reports.
# Run this in a directory that all nodes share. Parts are numbered from 1, so the array must begin at 1.
# To repeat parts 3 and 7, use --array=3,7 and --shard auto/20, because the smaller array no longer gives the number of parts.
rm -rf parts # reports of an earlier run
parts=$(sbatch --parsable --array=1-20 --wrap 'npx zoospec simulate --seeds 1000 --minutes 10 --shard auto --report parts')
sbatch --dependency=afterany:$parts --wrap 'npx zoospec merge parts'
