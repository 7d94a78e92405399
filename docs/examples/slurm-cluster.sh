#!/bin/sh
# Explores one model with a Slurm array, whose processes exchange states through a Redis server with a random password.
port=$((10000 + $$ % 20000))
password=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
redis-server --port $port --requirepass $password --save '' > redis.log &
redis=$!
sleep 2
kill -0 $redis || exit 1 # redis.log has the reason
trap "kill $redis" EXIT
trap 'exit 1' HUP INT TERM
export REDIS=redis://:$password@$(hostname):$port
sbatch --wait --array=1-4 --wrap \
  'npx zoospec check --model ensemble --servers 3 --crashes 2 --cluster $REDIS --shard auto --checkpoint states --verbose'
