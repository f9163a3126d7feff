name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  # Each architecture is built on a runner of its own, so that its archive is tested before it is published.
  build:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
      - name: Check that the tag names the version
        run: test "$GITHUB_REF_NAME" = "v$(.ci/version)"
      - id: build
        run: |
          sudo install -d -o "$USER" /opt/mkdocs
          python3 -m venv /opt/mkdocs
          /opt/mkdocs/bin/pip install 'mkdocs-material==9.7.*'
          options=(--image "ghcr.io/${GITHUB_REPOSITORY,,}")
          if [ "$(uname -m)" = x86_64 ]; then options+=(--libraries); fi
          dist/build "${options[@]}"
          echo "archive=$(ls dist/target/*-linux-*.tar.gz)" >> "$GITHUB_OUTPUT"
      - uses: ./
        with:
          mode: install
          archive: ${{ steps.build.outputs.archive }}
      - run: .ci/release contents image action
      - name: Push the image of this architecture
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}:$(.ci/version)
          docker login ghcr.io -u "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
          docker tag "$image" "$image-$(uname -m)"
          docker push "$image-$(uname -m)"
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: ${{ matrix.runner }}
          path: dist/target

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      actions: read
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - name: Collect the files of both architectures
        run: |
          gh run download "$GITHUB_RUN_ID" --dir built
          mkdir release
          cp built/*/*.tar.gz built/ubuntu-24.04/ordeal-docker release
          sort -u built/*/SHA256SUMS > release/SHA256SUMS
          cd release && sha256sum --check SHA256SUMS
      - name: Publish the image
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}:$(.ci/version)
          docker login ghcr.io -u "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
          docker buildx imagetools create -t "$image" "$image-x86_64" "$image-aarch64"
      - name: Publish the release, with its section of the changelog
        run: |
          awk -v version="$(.ci/version)" '/^## / { found = $2 == version; next } found' CHANGELOG.md > notes.md
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file notes.md release/*
