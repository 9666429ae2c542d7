# For a tag such as v1.2.3: tests it, and creates a release with the package's tarball and an archive of the site.
# It does not publish to npm.
name: Release
on:
  push:
    tags: ['v*']

jobs:
  test:
    permissions:
      contents: read
    uses: ./.github/workflows/shards.yml
    with:
      all: true

  release:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Check the version, and take its notes from the changelog
        run: |
          version=$(node -p "require('./package.json').version")
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag is $GITHUB_REF_NAME, but package.json has the version $version."
            exit 1
          fi
          awk -v version="$version" '/^## / { found = ($2 == version); next } found' CHANGELOG.md > "$RUNNER_TEMP/notes.md"
          if [ ! -s "$RUNNER_TEMP/notes.md" ]; then
            echo "CHANGELOG.md has no section for $version."
            exit 1
          fi
          echo "VERSION=$version" >> "$GITHUB_ENV"
      - run: npm ci
      # Without SITE_URL, because the archive can be hosted anywhere.
      - name: Build the tarball and the archive
        env:
          REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
        run: |
          npm run build
          npm pack
          tar --create --gzip --file "wirescope-site-$VERSION.tar.gz" --transform "s/^dist/wirescope-site-$VERSION/" dist
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: >-
          gh release create "$GITHUB_REF_NAME" "wirescope-$VERSION.tgz" "wirescope-site-$VERSION.tar.gz"
          --verify-tag --title "Wirescope $VERSION" --notes-file "$RUNNER_TEMP/notes.md"
