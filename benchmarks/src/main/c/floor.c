// The least that a proxy does: one epoll loop that ends TLS and moves bytes, without parsing or checking anything.
//
// With http1, a client borrows a connection to the Director until the response, which must come in one read.
// With http2, it keeps that connection. Writes to the Director block, and responses must fit the socket's buffer.
#include "loopback.h"

enum { FILES_MAX = 1 << 16, BUFFER_BYTES = 256 << 10, RECORD_BYTES = 16 << 10 };

static struct endpoint {
    enum kind { CLOSED, PLAIN_LISTENER, TLS_LISTENER, CLIENT, DIRECTOR } kind;
    int fd;
    SSL *tls;
    struct endpoint *peer;
} endpoints[FILES_MAX], *pool[FILES_MAX];

static int epoll, director_port, pooled, pipe_ends[2];
static bool http2, splicing;
static SSL_CTX *context;
static char buffer[BUFFER_BYTES + RECORD_BYTES];

static struct endpoint *add(int fd, enum kind kind) {
    require(fd >= 0 && fd < FILES_MAX, "open files");
    endpoints[fd] = (struct endpoint){.kind = kind, .fd = fd};
    watch(epoll, fd, EPOLLIN, &endpoints[fd]);
    return &endpoints[fd];
}

static void listen_on(int port, enum kind kind) {
    int fd = new_socket(0);
    struct sockaddr_in address = loopback(port);
    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
    require(bind(fd, (struct sockaddr *)&address, sizeof address) == 0 && listen(fd, SOMAXCONN) == 0, "listen");
    add(fd, kind);
}

static void accept_client(struct endpoint *listener) {
    struct endpoint *client = add(accept4(listener->fd, NULL, NULL, SOCK_NONBLOCK), CLIENT);
    if (listener->kind == PLAIN_LISTENER) return;
    client->tls = SSL_new(context);
    SSL_set_fd(client->tls, client->fd);
    SSL_set_accept_state(client->tls);
}

static void close_pair(struct endpoint *endpoint) {
    if (!endpoint || endpoint->kind == CLOSED) return;
    endpoint->kind = CLOSED;
    SSL_free(endpoint->tls);
    close(endpoint->fd);
    close_pair(endpoint->peer);
}

static int director_of(struct endpoint *client) {
    if (!client->peer) {
        client->peer = pooled ? pool[--pooled] : add(dial(director_port, 0), DIRECTOR);
        client->peer->peer = client;
    }
    return client->peer->fd;
}

static void splice_request(struct endpoint *client) {
    int left = outcome(NULL, splice(client->fd, NULL, pipe_ends[1], NULL, sizeof buffer, SPLICE_F_NONBLOCK));
    if (left == ENDED) close_pair(client);
    while (left > 0) {
        int count = splice(pipe_ends[0], NULL, director_of(client), NULL, left, 0);
        require(count > 0, "splice");
        left -= count;
    }
}

// Gathers the TLS records that have arrived into few writes.
static void copy_request(struct endpoint *client) {
    int filled = 0, count;
    bool more;
    do {
        count = receive(client->fd, client->tls, buffer + filled, sizeof buffer - filled);
        if (count > 0) filled += count;
        more = count > 0 && client->tls && SSL_has_pending(client->tls);
        if (filled > BUFFER_BYTES || (filled && !more)) {
            require(transmit(director_of(client), NULL, buffer, filled) == filled, "send");
            filled = 0;
        }
    } while (more);
    if (count == ENDED) close_pair(client);
}

static void copy_response(struct endpoint *director) {
    struct endpoint *client = director->peer;
    int count = receive(director->fd, NULL, buffer, sizeof buffer);
    if (count == BLOCKED) return;
    require(client, "read from an idle connection to the Director");
    if (count == ENDED || transmit(client->fd, client->tls, buffer, count) != count) return close_pair(director);
    if (http2) return;
    client->peer = director->peer = NULL;
    pool[pooled++] = director;
}

static int select_http2(SSL *tls, const uint8_t **name, uint8_t *length, const uint8_t *offer, unsigned size, void *arg) {
    (void)tls, (void)offer, (void)size, (void)arg;
    *name = (const uint8_t *)"h2";
    *length = 2;
    return SSL_TLSEXT_ERR_OK;
}

static void prepare_tls(const char *pem, bool large) {
    context = tls_context();
    require(SSL_CTX_use_certificate_chain_file(context, pem) == 1, pem);
    require(SSL_CTX_use_PrivateKey_file(context, pem, SSL_FILETYPE_PEM) == 1, pem);
    // Connections then use the same memory in turn, which stays in the processor's cache.
    SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS);
    if (large) SSL_CTX_set_default_read_buffer_len(context, 4 * RECORD_BYTES);
    if (http2) SSL_CTX_set_alpn_select_cb(context, select_http2, NULL);
}

int main(int argc, char **argv) {
    require(argc == 7, "expected: PLAIN_PORT TLS_PORT DIRECTOR_PORT PEM_FILE http1|http2 BODY_BYTES");
    signal(SIGPIPE, SIG_IGN);
    director_port = atoi(argv[3]);
    http2 = !strcasecmp(argv[5], "http2");
    splicing = atoi(argv[6]) > RECORD_BYTES;
    prepare_tls(argv[4], splicing);
    require(pipe(pipe_ends) == 0, "pipe");
    fcntl(pipe_ends[0], F_SETPIPE_SZ, (int)sizeof buffer);
    epoll = epoll_create1(0);
    listen_on(atoi(argv[1]), PLAIN_LISTENER);
    listen_on(atoi(argv[2]), TLS_LISTENER);
    puts("listening");
    fflush(stdout);
    for (struct epoll_event events[EVENTS_MAX];;) {
        int count = epoll_wait(epoll, events, EVENTS_MAX, -1);
        for (int index = 0; index < count; index++) {
            struct endpoint *ready = events[index].data.ptr;
            if (ready->kind == DIRECTOR) copy_response(ready);
            else if (ready->kind == CLIENT) (splicing && !ready->tls ? splice_request : copy_request)(ready);
            else if (ready->kind != CLOSED) accept_client(ready);
        }
    }
}
