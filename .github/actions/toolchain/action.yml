name: Toolchain
description: Installs Java 25, Maven 3.10 and Node.js 26.
inputs:
  cache:
    description: '"maven" keeps the downloads for later runs; an empty value does not.'
    default: maven
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
        cache: ${{ inputs.cache }}
    - uses: actions/setup-node@v6
      with:
        node-version: 26
    # The runner's own Maven may be older.
    - shell: bash
      working-directory: ${{ runner.temp }}
      env:
        VERSION: 3.10.3
      run: |
        mvn -B -q dependency:copy "-Dartifact=org.apache.maven:apache-maven:$VERSION:tar.gz:bin" -DoutputDirectory=.
        tar -xzf "apache-maven-$VERSION-bin.tar.gz"
        echo "$PWD/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
