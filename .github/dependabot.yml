version: 2

updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: monthly
    # The runtime dependencies, pure-rand and sucrase can change a trace, so each gets its own pull request.
    # The two QuickJS packages must match.
    groups:
      quickjs:
        patterns: ["*quickjs*"]
      development:
        dependency-type: development
        exclude-patterns: [pure-rand, sucrase]
        update-types: [minor, patch]
    ignore:
      # These types describe the oldest supported release of Node.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]
      # These releases need Node 22. Remove their entries when Node 20 is no longer supported.
      - dependency-name: knip
        versions: [">=6.56.0"]
      - dependency-name: "*vitest*"
        versions: [">=5.0.0"]
      - dependency-name: fast-check
        versions: [">=5.0.0"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
