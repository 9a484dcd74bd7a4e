/** The keys that are valid in a prometheus.yml. */

export const TOP_KEYS = [
  ...['global', 'runtime', 'alerting', 'rule_files', 'scrape_config_files', 'scrape_configs', 'storage'],
  ...['tracing', 'remote_write', 'remote_read', 'otlp'],
];

const SCRAPING_KEYS = [
  ...['scrape_interval', 'scrape_timeout', 'scrape_protocols', 'scrape_failure_log_file'],
  ...['body_size_limit', 'sample_limit', 'target_limit', 'label_limit', 'label_name_length_limit'],
  ...['label_value_length_limit', 'keep_dropped_targets', 'metric_name_validation_scheme'],
  ...['metric_name_escaping_scheme', 'scrape_native_histograms', 'convert_classic_histograms_to_nhcb'],
  ...['always_scrape_classic_histograms', 'extra_scrape_metrics'],
];

export const GLOBAL_KEYS = [
  ...SCRAPING_KEYS,
  ...['evaluation_interval', 'rule_query_offset', 'query_log_file', 'external_labels'],
];

export const JOB_KEYS = [
  ...SCRAPING_KEYS,
  ...['job_name', 'honor_labels', 'honor_timestamps', 'track_timestamps_staleness', 'params'],
  ...['fallback_scrape_protocol', 'metrics_path', 'scheme', 'enable_compression', 'relabel_configs'],
  ...['native_histogram_bucket_limit', 'native_histogram_min_bucket_factor', 'metric_relabel_configs'],
  ...['static_configs', 'basic_auth', 'authorization', 'oauth2', 'bearer_token', 'bearer_token_file'],
  ...['tls_config', 'follow_redirects', 'enable_http2', 'http_headers', 'proxy_url', 'no_proxy'],
  ...['proxy_from_environment', 'proxy_connect_header'],
];

export const RELABEL_KEYS = [
  ...['source_labels', 'separator', 'regex', 'modulus', 'target_label', 'replacement', 'action'],
];
