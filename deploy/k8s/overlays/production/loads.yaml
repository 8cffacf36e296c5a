# Scales mailbox nodes by the accounts that they load, too. It needs the rate of culver_owner_load_seconds_count in the
# custom metrics API. The heap of accounts would not do: a cache is always full,
# so no pod would ever be removed.
- op: add
  path: /spec/metrics/-
  value:
    type: Pods
    pods:
      metric:
        name: culver_owner_loads_per_second
      target:
        type: AverageValue
        averageValue: "10"
