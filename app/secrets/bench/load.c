// SPDX-License-Identifier: Apache-2.0
//
// A load generator for HTTP/1.1 and gRPC over TLS on loopback. wrk cannot speak gRPC, h2load cannot
// vary a request's body, and neither can follow a schedule. load.py documents the arguments.
//
// Each request picks a name by its number N, and copies template N modulo the number of templates,
// with the name in place of PLACEHOLDER. Any failure ends the process. Otherwise it prints a line for
// each request: its template, when it was due, and its latency, both in microseconds.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <netinet/tcp.h>
#include <nghttp2/nghttp2.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <stdbool.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

#define PLACEHOLDER "################"
#define MAX_MESSAGE 16384
#define MAX_TEMPLATES 4096
#define MAX_SLOTS 256
#define SECOND 1000000
#define STALL_LIMIT (30 * SECOND)

// A request in flight. With HTTP/1.1, each slot has its own connection. With gRPC, all share one.
struct slot {
  bool is_busy;
  size_t template;
  int64_t due;
  char request[MAX_MESSAGE], response[MAX_MESSAGE];
  size_t length, sent, received;
  bool has_grpc_ok;
  SSL *tls;
};

static struct {
  int port, concurrency;
  bool is_grpc;
  int64_t names, count, rate, duration;
} options;

static struct {
  char *bytes;
  uint32_t length;
} templates[MAX_TEMPLATES];
static size_t template_count;

static struct slot slots[MAX_SLOTS];
static SSL_CTX *tls_context;
static SSL *grpc_tls;
static nghttp2_session *grpc_session;
static int epoll;
static int64_t began, started, finished, last_progress;

static int64_t now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return (int64_t)time.tv_sec * SECOND + time.tv_nsec / 1000 - began;
}

static void finish(struct slot *slot) {
  last_progress = now();
  printf("%zu %" PRId64 " %" PRId64 "\n", slot->template, slot->due, last_progress - slot->due);
  slot->is_busy = false;
  finished++;
}

// TLS

// Returns whether an operation made progress. If not, it must be repeated once there is input.
static bool progressed(SSL *tls, int result) {
  if (result <= 0 && SSL_get_error(tls, result) != SSL_ERROR_WANT_READ) {
    ERR_print_errors_fp(stderr);
    errx(1, "The connection failed with OpenSSL error %d.", SSL_get_error(tls, result));
  }
  return result > 0;
}

// The requests in flight fit into the socket's buffer, so this never has to wait.
static void send_all(SSL *tls, const void *bytes, size_t length) {
  if (!progressed(tls, SSL_write(tls, bytes, length))) errx(1, "Cannot send a request.");
}

static SSL *open_connection(struct slot *owner) {
  struct sockaddr_in address = {AF_INET, htons(options.port), {htonl(INADDR_LOOPBACK)}, {0}};
  int fd = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
  setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){STALL_LIMIT / SECOND, 0},
             sizeof(struct timeval));
  if (connect(fd, (struct sockaddr *)&address, sizeof address) != 0) err(1, "Cannot connect");
  SSL *tls = SSL_new(tls_context);
  SSL_set_fd(tls, fd);
  SSL_set_connect_state(tls);
  if (!progressed(tls, SSL_connect(tls))) errx(1, "The handshake stalled.");
  fcntl(fd, F_SETFL, O_NONBLOCK);
  epoll_ctl(epoll, EPOLL_CTL_ADD, fd, &(struct epoll_event){EPOLLIN, {.ptr = owner}});
  return tls;
}

// HTTP/1.1

static bool has_response(struct slot *slot) {
  char *body = strstr(slot->response, "\r\n\r\n");
  if (body == NULL) return false;
  char *header = strcasestr(slot->response, "\r\ncontent-length:");
  size_t length = header == NULL ? 0 : strtoul(strchr(header, ':') + 1, NULL, 10);
  if (slot->received < (size_t)(body + 4 - slot->response) + length) return false;
  const char *expected = header == NULL ? "HTTP/1.1 204" : "HTTP/1.1 20";
  if (strncmp(slot->response, expected, strlen(expected)) != 0) {
    errx(1, "Unexpected response:\n%s", slot->response);
  }
  return true;
}

static void receive_http(struct slot *slot) {
  do {
    int read = SSL_read(slot->tls, slot->response + slot->received, MAX_MESSAGE - 1 - slot->received);
    if (!progressed(slot->tls, read)) return;
    slot->received += read;
    slot->response[slot->received] = '\0';
  } while (!has_response(slot));
  finish(slot);
}

// gRPC. A template is the method's path, a zero byte, and the framed message.

static ssize_t on_read_body(nghttp2_session *session, int32_t stream, uint8_t *buffer, size_t room,
                            uint32_t *flags, nghttp2_data_source *source, void *unused) {
  struct slot *slot = source->ptr;
  size_t length = slot->length - slot->sent < room ? slot->length - slot->sent : room;
  memcpy(buffer, slot->request + slot->sent, length);
  slot->sent += length;
  if (slot->sent == slot->length) *flags |= NGHTTP2_DATA_FLAG_EOF;
  return length;
}

static int on_header(nghttp2_session *session, const nghttp2_frame *frame, const uint8_t *name,
                     size_t name_length, const uint8_t *value, size_t value_length, uint8_t flags,
                     void *unused) {
  struct slot *slot = nghttp2_session_get_stream_user_data(session, frame->hd.stream_id);
  if (strcmp((char *)name, "grpc-status") == 0) slot->has_grpc_ok = strcmp((char *)value, "0") == 0;
  if (strcmp((char *)name, "grpc-message") == 0 && value_length > 0) warnx("%s", value);
  return 0;
}

static int on_stream_close(nghttp2_session *session, int32_t stream, uint32_t error, void *unused) {
  struct slot *slot = nghttp2_session_get_stream_user_data(session, stream);
  if (!slot->has_grpc_ok) errx(1, "A gRPC call failed.");
  finish(slot);
  return 0;
}

static void open_grpc(void) {
  SSL_CTX_set_alpn_protos(tls_context, (const unsigned char *)"\2h2", 3);
  grpc_tls = open_connection(NULL);
  nghttp2_session_callbacks *callbacks;
  nghttp2_session_callbacks_new(&callbacks);
  nghttp2_session_callbacks_set_on_header_callback(callbacks, on_header);
  nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, on_stream_close);
  nghttp2_session_client_new(&grpc_session, callbacks, NULL);
  nghttp2_submit_settings(grpc_session, NGHTTP2_FLAG_NONE, NULL, 0);
  nghttp2_session_set_local_window_size(grpc_session, NGHTTP2_FLAG_NONE, 0, 1 << 30);
}

static nghttp2_nv header(const char *name, const char *value) {
  return (nghttp2_nv){(uint8_t *)name, (uint8_t *)value, strlen(name), strlen(value), 0};
}

static void queue_grpc(struct slot *slot) {
  nghttp2_nv headers[] = {
      header(":method", "POST"),         header(":scheme", "https"),
      header(":authority", "localhost"), header(":path", slot->request),
      header("te", "trailers"),          header("content-type", "application/grpc"),
  };
  slot->sent = strlen(slot->request) + 1;
  slot->has_grpc_ok = false;
  nghttp2_data_provider body = {{.ptr = slot}, on_read_body};
  nghttp2_submit_request(grpc_session, NULL, headers, sizeof headers / sizeof *headers, &body, slot);
}

// Sends all queued frames in one write, as etcd's own client does.
static void flush_grpc(void) {
  static uint8_t output[MAX_SLOTS * 2 * MAX_MESSAGE];
  size_t length = 0;
  const uint8_t *frame;
  for (ssize_t size; (size = nghttp2_session_mem_send(grpc_session, &frame)) > 0; length += size) {
    memcpy(output + length, frame, size);
  }
  if (length > 0) send_all(grpc_tls, output, length);
}

static void receive_grpc(void) {
  uint8_t input[MAX_MESSAGE];
  for (int read; progressed(grpc_tls, read = SSL_read(grpc_tls, input, sizeof input));) {
    if (nghttp2_session_mem_recv(grpc_session, input, read) < 0) errx(1, "Malformed HTTP/2.");
  }
}

// The schedule

// Multiplying by an odd number permutes the integers, so names are unique but in no useful order.
static void write_name(char *placeholder, uint64_t number) {
  char name[sizeof PLACEHOLDER];
  snprintf(name, sizeof name, "%016" PRIx64, number * UINT64_C(0x9e3779b97f4a7c15));
  memcpy(placeholder, name, strlen(PLACEHOLDER));
}

static void start(struct slot *slot, int64_t due) {
  int64_t number = options.count > 0 ? options.names + started : random() % options.names;
  started++;
  slot->is_busy = true;
  slot->due = due;
  slot->template = number % template_count;
  slot->length = templates[slot->template].length;
  slot->sent = slot->received = 0;
  memcpy(slot->request, templates[slot->template].bytes, slot->length);
  char *placeholder = memmem(slot->request, slot->length, PLACEHOLDER, strlen(PLACEHOLDER));
  if (placeholder != NULL) write_name(placeholder, number);
  options.is_grpc ? queue_grpc(slot) : send_all(slot->tls, slot->request, slot->length);
}

// On a schedule, latency counts from when a request was due, even if no slot was free then. A stall
// thus shows in every request that it delays.
static int64_t next_due(void) { return options.rate > 0 ? started * SECOND / options.rate : now(); }

static bool has_next(void) {
  return options.count > 0 ? started < options.count : next_due() < options.duration;
}

// Returns how long to wait for responses before calling this again.
static int64_t start_due_requests(void) {
  static int turn;
  while (has_next() && started - finished < options.concurrency) {
    int64_t due = next_due(), delay = due - now();
    if (delay > 0) return delay;
    do turn = (turn + 1) % options.concurrency;
    while (slots[turn].is_busy);
    start(&slots[turn], due);
  }
  return SECOND / 10;
}

static void run(void) {
  began = now();
  while (has_next() || finished < started) {
    int64_t wait = start_due_requests();
    if (options.is_grpc) flush_grpc();
    struct epoll_event events[MAX_SLOTS];
    struct timespec timeout = {wait / SECOND, wait % SECOND * 1000};
    int ready = epoll_pwait2(epoll, events, MAX_SLOTS, &timeout, NULL);
    if (ready < 0 && errno != EINTR) err(1, "Cannot call epoll_pwait2, which needs Linux 5.11");
    for (int i = 0; i < ready; i++) {
      options.is_grpc ? receive_grpc() : receive_http(events[i].data.ptr);
    }
    if (now() - last_progress > STALL_LIMIT) errx(1, "The server has stopped responding.");
  }
}

// Reads the templates from standard input. Each is preceded by its length.
static void read_templates(void) {
  for (uint32_t length; fread(&length, sizeof length, 1, stdin) == 1; template_count++) {
    if (template_count == MAX_TEMPLATES || length > MAX_MESSAGE) errx(2, "The input is too large.");
    templates[template_count].length = length;
    templates[template_count].bytes = malloc(length);
    if (fread(templates[template_count].bytes, length, 1, stdin) != 1) errx(2, "Truncated input.");
  }
}

int main(int argc, char **argv) {
  if (argc != 9) errx(2, "Usage: load PORT CA PROTOCOL CONCURRENCY NAMES COUNT RATE SECONDS");
  options.port = atoi(argv[1]);
  options.is_grpc = strcmp(argv[3], "grpc") == 0;
  options.concurrency = atoi(argv[4]);
  options.names = atoll(argv[5]);
  options.count = atoll(argv[6]);
  options.rate = atoll(argv[7]);
  options.duration = atoll(argv[8]) * SECOND;
  if (options.concurrency > MAX_SLOTS) errx(2, "The concurrency is limited to %d.", MAX_SLOTS);
  read_templates();
  srandom(getpid());

  epoll = epoll_create1(0);
  tls_context = SSL_CTX_new(TLS_client_method());
  SSL_CTX_set_read_ahead(tls_context, true);
  SSL_CTX_set_verify(tls_context, SSL_VERIFY_PEER, NULL);
  if (!SSL_CTX_load_verify_locations(tls_context, argv[2], NULL)) errx(2, "Cannot read the CA.");
  if (options.is_grpc) {
    open_grpc();
  } else {
    for (int i = 0; i < options.concurrency; i++) slots[i].tls = open_connection(&slots[i]);
  }
  run();
}
