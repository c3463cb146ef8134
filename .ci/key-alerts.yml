# promtool's tests of the rules in the group pawl-keys. .ci/alerts runs them.
rule_files: [../docs/examples/card-service/deploy/alerts.yml]
evaluation_interval: 1m

# Each test lists all alerts that fire, except PawlUnavailable, which fires for lack of pawl_ready.
tests:
  - name: An event fires its alert for an hour
    interval: 1m
    input_series:
      - {series: 'process_uptime_seconds{job="cards",instance="a"}', values: 86400+60x90}
      - {series: 'pawl_failed_authentications_total{job="cards",instance="a"}', values: 1x9 2x80}
      - {series: 'pawl_refused_registrations_total{job="cards",instance="a"}', values: 1x9 2x80}
    promql_expr_test:
      - expr: &firing count by (alertname) (ALERTS{alertstate="firing", alertname!="PawlUnavailable"})
        eval_time: 9m
        exp_samples: []
      - expr: *firing
        eval_time: 10m
        exp_samples: &both_events
          - {labels: '{alertname="PawlAuthenticationFailed"}', value: 1}
          - {labels: '{alertname="PawlRegistrationRefused"}', value: 1}
      - {expr: *firing, eval_time: 65m, exp_samples: *both_events}
      - {expr: *firing, eval_time: 75m, exp_samples: []}

  - name: So does an event before the first scrape, but not a start without one
    interval: 1m
    input_series:
      - {series: 'process_uptime_seconds{job="cards",instance="a"}', values: 30+60x70}
      - {series: 'pawl_failed_authentications_total{job="cards",instance="a"}', values: 1x70}
      - {series: 'pawl_refused_registrations_total{job="cards",instance="a"}', values: 1x70}
      - {series: 'process_uptime_seconds{job="cards",instance="b"}', values: 30+60x70}
      - {series: 'pawl_failed_authentications_total{job="cards",instance="b"}', values: 0x70}
      - {series: 'pawl_refused_registrations_total{job="cards",instance="b"}', values: 0x70}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m, exp_samples: *both_events}
      - {expr: *firing, eval_time: 65m, exp_samples: []}

  - name: A KEK that keeps failing fires an alert, and one failure does not
    interval: 30s
    input_series:
      - {series: 'pawl_kek_failures_total{job="cards",instance="a"}', values: 0+30x20}
      - {series: 'pawl_kek_failures_total{job="cards",instance="b"}', values: 0x3 1x16}
    promql_expr_test:
      - {expr: *firing, eval_time: 3m, exp_samples: []}
      - {expr: *firing, eval_time: 8m, exp_samples: [{labels: '{alertname="PawlKekFailing"}', value: 1}]}

  - name: A slow KEK and one that hangs fire an alert, and a fast or an idle one does not
    interval: 1m
    input_series:
      - {series: 'pawl_kek_calls_seconds_count{job="cards",instance="slow"}', values: 0+2x10}
      - {series: 'pawl_kek_calls_seconds_sum{job="cards",instance="slow"}', values: 0+3x10}
      - {series: 'pawl_kek_calls_seconds_count{job="cards",instance="hanging"}', values: 5x10}
      - {series: 'pawl_kek_calls_seconds_sum{job="cards",instance="hanging"}', values: 0+60x10}
      - {series: 'pawl_kek_calls_seconds_count{job="cards",instance="fast"}', values: 0+100x10}
      - {series: 'pawl_kek_calls_seconds_sum{job="cards",instance="fast"}', values: 0+3x10}
      - {series: 'pawl_kek_calls_seconds_count{job="cards",instance="idle"}', values: 5x10}
      - {series: 'pawl_kek_calls_seconds_sum{job="cards",instance="idle"}', values: 60x10}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing", alertname!="PawlUnavailable"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="PawlKekSlow", instance="slow"}', value: 1}
          - {labels: '{alertname="PawlKekSlow", instance="hanging"}', value: 1}

  # 90 days are 7,776,000 seconds.
  - name: Each old key fires one alert, even while a member has no figures
    interval: 1m
    input_series:
      - {series: 'pawl_key_age_seconds{job="cards",instance="a",purpose="storage"}', values: 7775700+60x20}
      - {series: 'pawl_key_age_seconds{job="cards",instance="b",purpose="storage"}', values: 7775700+60x20}
      - {series: 'pawl_key_age_seconds{job="cards",instance="c",purpose="storage"}', values: NaN+0x20}
      - {series: 'pawl_key_age_seconds{job="cards",instance="a",purpose="raft"}', values: 7775100+60x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 4m, exp_samples: []}
      - {expr: *firing, eval_time: 10m, exp_samples: [{labels: '{alertname="PawlKeyOld"}', value: 1}]}
      - {expr: *firing, eval_time: 20m, exp_samples: [{labels: '{alertname="PawlKeyOld"}', value: 2}]}

  - name: Few epochs fire an alert only if the leader does not rotate the key
    interval: 1m
    input_series:
      - {series: 'pawl_epochs_left{job="cards",instance="a"}', values: 256x9 255 65535x9 255x9}
      - {series: 'pawl_epochs_left{job="cards",instance="b"}', values: NaN+0x30}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 30m, exp_samples: [{labels: '{alertname="PawlEpochsRunningOut"}', value: 1}]}
