name: zoospec
on:
  schedule: [{ cron: '0 2 * * *' }]
jobs:
  part:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - run: npm ci
      - run: npx zoospec simulate --seed ${{ github.run_number }}000 --seeds 1000 --shard ${{ matrix.part }}/10
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        if: always()
        with:
          name: part-${{ matrix.part }}
          path: zoospec-parts
          overwrite: true # when failed jobs run again
  verdict:
    runs-on: ubuntu-latest
    needs: part
    if: always()
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - run: npm ci
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with:
          path: parts
      - run: npx zoospec merge parts
