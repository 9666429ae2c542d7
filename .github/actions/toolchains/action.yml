# What .ci/run needs besides Python. That comes with the job's container, because the builds of setup-python are for Ubuntu.
name: Toolchains
description: Sets up Node, the JDK, Maven and Go.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/setup-go@v7
      with:
        go-version-file: scripts/kafka/incidents/go.mod
        cache: false
    - name: Set up Maven
      shell: bash
      working-directory: /opt
      env:
        MAVEN_VERSION: 3.10.3
      run: |
        name=apache-maven-$MAVEN_VERSION
        url=https://archive.apache.org/dist/maven/maven-3/$MAVEN_VERSION/binaries/$name-bin.tar.gz
        curl --fail --silent --show-error --location --retry 3 "$url" | tar --extract --gzip
        echo "$PWD/$name/bin" >> "$GITHUB_PATH"
