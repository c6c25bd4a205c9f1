name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

env:
  OCI_REPOSITORY: ${{ vars.OCI_REPOSITORY }}
  MAVEN_REPOSITORY: ${{ vars.MAVEN_REPOSITORY }}

jobs:
  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - run: .ci/release check "$GITHUB_REF_NAME"
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 17, cache: maven }
      - run: .ci/run verify release

  publish:
    needs: verify
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-java@v5 # without the cache, which other workflows write
        with:
          distribution: temurin
          java-version: 17
          server-id: release
          server-username: MAVEN_USERNAME
          server-password: MAVEN_PASSWORD
      - uses: azure/setup-helm@v5
      - uses: docker/setup-buildx-action@v4
      - run: .ci/release files "$GITHUB_REF_NAME"

      - name: Log in to the registry
        env:
          OCI_USERNAME: ${{ secrets.OCI_USERNAME }}
          OCI_PASSWORD: ${{ secrets.OCI_PASSWORD }}
        run: |
          : "${OCI_PASSWORD:?set this secret in the repository}"
          docker login "${OCI_REPOSITORY%%/*}" --username "$OCI_USERNAME" --password-stdin <<<"$OCI_PASSWORD"
          helm registry login "${OCI_REPOSITORY%%/*}" --username "$OCI_USERNAME" --password-stdin <<<"$OCI_PASSWORD"
      - run: .ci/release image "$GITHUB_REF_NAME"
      - run: .ci/release chart "$GITHUB_REF_NAME"
      - run: .ci/release libraries "$GITHUB_REF_NAME"
        env:
          MAVEN_USERNAME: ${{ secrets.MAVEN_USERNAME }}
          MAVEN_PASSWORD: ${{ secrets.MAVEN_PASSWORD }}
      - run: .ci/release github "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
