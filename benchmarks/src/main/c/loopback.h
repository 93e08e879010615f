// Sockets on loopback, with or without TLS, for the programs of this folder.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <unistd.h>

enum { ENDED = -1, BLOCKED = 0, EVENTS_MAX = 256 };

static inline void require(bool condition, const char *what) {
    if (condition) return;
    perror(what);
    exit(1);
}

static inline struct sockaddr_in loopback(int port) {
    return (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
}

static inline int new_socket(int flags) {
    int fd = socket(AF_INET, SOCK_STREAM | flags, 0);
    require(fd >= 0, "socket");
    setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    return fd;
}

static inline int dial(int port, int flags) {
    int fd = new_socket(flags);
    struct sockaddr_in address = loopback(port);
    require(connect(fd, (struct sockaddr *)&address, sizeof address) == 0 || errno == EINPROGRESS, "connect");
    return fd;
}

static inline void watch(int epoll, int fd, unsigned events, void *owner) {
    require(epoll_ctl(epoll, EPOLL_CTL_ADD, fd, &(struct epoll_event){events, {.ptr = owner}}) == 0, "epoll_ctl");
}

// Has one version, cipher and group, so that all proxies compute the same.
static inline SSL_CTX *tls_context(void) {
    SSL_CTX *context = SSL_CTX_new(TLS_method());
    SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION);
    SSL_CTX_set_ciphersuites(context, "TLS_AES_128_GCM_SHA256");
    SSL_CTX_set1_groups_list(context, "X25519");
    SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_read_ahead(context, 1);
    return context;
}

// Turns the result of a read or write into a number of bytes, BLOCKED or ENDED.
static inline int outcome(SSL *tls, int result) {
    if (result > 0) return result;
    if (!tls) return result < 0 && errno == EAGAIN ? BLOCKED : ENDED;
    int error = SSL_get_error(tls, result);
    if (error == SSL_ERROR_WANT_READ || error == SSL_ERROR_WANT_WRITE) return BLOCKED;
    ERR_clear_error();
    return ENDED;
}

static inline int receive(int fd, SSL *tls, char *into, int size) {
    return outcome(tls, tls ? SSL_read(tls, into, size) : recv(fd, into, size, MSG_DONTWAIT));
}

static inline int transmit(int fd, SSL *tls, const char *from, int size) {
    return outcome(tls, tls ? SSL_write(tls, from, size) : send(fd, from, size, 0));
}
