# Publishes zoospec to npm when a tag such as v0.1.0 is pushed.
# Before, set that version in package.json, describe it in CHANGELOG.md, and run .ci/run.
# It uses npm's trusted publishing, which only an existing package can have. So publish the first version by hand:
#   npm pkg set repository.url=https://HOST/OWNER/NAME
#   npm run pack && npm login && npm publish ./zoospec-VERSION.tgz --access public
# Then trust this workflow, with npm 11.15 or later:
#   npm trust github zoospec --repo OWNER/NAME --file publish.yml --allow-publish
name: Publish
on:
  push:
    tags: ['v[0-9]*']
permissions:
  contents: read
  id-token: write # for npm's trusted publishing and provenance
jobs:
  publish:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - name: Compare the tag with package.json and the changelog
        run: |
          version=$(node -p "require('./package.json').version")
          test "$GITHUB_REF_NAME" = "v$version" || { echo "the tag is $GITHUB_REF_NAME, expected v$version"; exit 1; }
          grep -qxF "## $version" CHANGELOG.md || { echo "CHANGELOG.md has no section $version"; exit 1; }
      - run: npm ci
      - run: npm run check
      - run: npm test
      - run: npm test -- test/docs/packed-manifest.long.test.ts test/docs/pages-in-projects.long.test.ts
      # npm checks that a package with provenance names the repository that has built it. The README's links need it too.
      - run: npm pkg set repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - run: npm run pack
      - run: npm publish "./zoospec-${GITHUB_REF_NAME#v}.tgz" --access public --provenance
