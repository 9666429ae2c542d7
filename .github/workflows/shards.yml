# Runs `.ci/run` in four shards, each on a machine of its own. A job that calls it passes only if all four do.
name: Shards
on:
  workflow_call:
    inputs:
      all:
        description: Whether to make the release run.
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # As .ci/run expects it: root, Python, and a Chromium among the packages of the system.
    container: python:3.15-bookworm
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: [1/4, 2/4, 3/4, 4/4]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchains
      - run: .ci/run ${{ inputs.all && '--all' || '' }} --shard ${{ matrix.shard }}
