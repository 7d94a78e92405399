# Publishes zoospec-client to npm. To start it: Actions, "Publish the client", "Run workflow".
# Before, set the version in tools/build/pack-client/package.json, and describe it in the CHANGELOG.md beside it.
# The secret NPM_TOKEN is a token that may publish the package.
name: Publish the client
on:
  workflow_dispatch:
    inputs:
      publish:
        description: Publish the package. Otherwise npm only says what it would publish
        type: boolean
        default: false
permissions:
  contents: read
  id-token: write # for npm's provenance
jobs:
  publish:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npm ci
      - run: npm test -- test/tools/build/pack-client.long.test.ts
      - run: npm run task pack:client
      - if: inputs.publish
        run: npm config set "//$(npm config get registry | cut -d / -f 3)/:_authToken" "$NPM_TOKEN"
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
      - run: npm publish ./zoospec-client-*.tgz --access public --provenance ${{ !inputs.publish && '--dry-run' || '' }}
