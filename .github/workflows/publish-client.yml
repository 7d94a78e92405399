# Publishes zoospec-client to npm. To start it: Actions, "Publish the client", "Run workflow".
# Before, set the version in tools/build/pack-client/package.json, and describe it in the CHANGELOG.md beside it.
# It uses npm's trusted publishing, which only an existing package can have. So publish the first version by hand:
#   npm run task pack:client && npm login && npm publish ./zoospec-client-VERSION.tgz --access public
# Then trust this workflow, with npm 11.15 or later:
#   npm trust github zoospec-client --repo OWNER/NAME --file publish-client.yml --allow-publish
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
  id-token: write # for npm's trusted publishing and provenance
jobs:
  publish:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - run: npm ci
      - run: npm run check
      - run: npm test -- test/tools/build/pack-client.long.test.ts
      - run: npm run task pack:client
      - run: npm publish ./zoospec-client-*.tgz --access public --provenance ${{ !inputs.publish && '--dry-run' || '' }}
