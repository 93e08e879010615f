// A reconnect storm: within half a second, Agents connect with TLS, each from its own address, and send one request.
//
// Prints "ready" when the ClientHellos are computed, begins at a line of input, and prints "FAILURES SECONDS" when all
// have ended. The connections stay open until the program ends. With a delay, an Agent waits for so long before its
// ClientHello, and again before it answers the server's.
#include "loopback.h"

#include <time.h>

static const double ARRIVAL_SECONDS = 0.5, PATIENCE_SECONDS = 60;

struct agent {
    enum { CONNECTING, BEFORE_HELLO, AWAITING_SERVER, BEFORE_ANSWER, SENDING, RECEIVING, DONE } state;
    int fd;
    SSL *tls;
    double due;
};

// The Agents that wait, in the order in which they are due.
struct queue {
    struct agent **agents;
    int first, end;
};

static struct queue hellos, answers;
static int epoll, port, request_size, ended, succeeded;
static char *request;
static double delay;

static double now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec + time.tv_nsec / 1e9;
}

static void put_off(struct queue *queue, struct agent *agent) {
    agent->state++;
    agent->due = now() + delay;
    queue->agents[queue->end++] = agent;
}

static struct agent *take_due(struct queue *queue) {
    return queue->first < queue->end && queue->agents[queue->first]->due <= now() ? queue->agents[queue->first++] : NULL;
}

static void finish(struct agent *agent, bool successful) {
    agent->state = DONE;
    ended++;
    succeeded += successful;
}

static void open_connection(struct agent *agent, int number) {
    struct sockaddr_in source = loopback(0), target = loopback(port);
    source.sin_addr.s_addr = htonl(INADDR_LOOPBACK + 256 + number);
    agent->fd = new_socket(SOCK_NONBLOCK);
    require(bind(agent->fd, (struct sockaddr *)&source, sizeof source) == 0, "bind");
    require(connect(agent->fd, (struct sockaddr *)&target, sizeof target) == 0 || errno == EINPROGRESS, "connect");
    watch(epoll, agent->fd, EPOLLIN | EPOLLOUT | EPOLLET, agent);
}

static void send_hello(struct agent *agent) {
    char *hello;
    long size = BIO_get_mem_data(SSL_get_wbio(agent->tls), &hello);
    if (send(agent->fd, hello, size, 0) != size) return finish(agent, false);
    SSL_set_fd(agent->tls, agent->fd);
    agent->state = AWAITING_SERVER;
}

static void send_request(struct agent *agent) {
    int count = transmit(agent->fd, agent->tls, request, request_size);
    if (count == ENDED) return finish(agent, false);
    agent->state = count == BLOCKED ? SENDING : RECEIVING;
}

static void read_response(struct agent *agent) {
    char response[512];
    int count = receive(agent->fd, agent->tls, response, sizeof response);
    if (count != BLOCKED) finish(agent, count >= 12 && !memcmp(response, "HTTP/1.1 200", 12));
}

static void poll_agents(int millis) {
    struct epoll_event events[EVENTS_MAX];
    int count = epoll_wait(epoll, events, EVENTS_MAX, millis);
    for (int index = 0; index < count; index++) {
        struct agent *agent = events[index].data.ptr;
        if (agent->state == CONNECTING) put_off(&hellos, agent);
        else if (agent->state == AWAITING_SERVER && events[index].events & EPOLLIN) put_off(&answers, agent);
        else if (agent->state == SENDING) send_request(agent);
        else if (agent->state == RECEIVING) read_response(agent);
    }
}

int main(int argc, char **argv) {
    require(argc == 6, "expected: PORT AGENTS DELAY_MILLISECONDS BODY_BYTES HEAD");
    signal(SIGPIPE, SIG_IGN);
    port = atoi(argv[1]);
    int count = atoi(argv[2]);
    delay = atoi(argv[3]) / 1e3;
    request_size = asprintf(&request, "%s%*s", argv[5], atoi(argv[4]), "");
    struct agent *agents = calloc(count, sizeof *agents);
    hellos.agents = calloc(count, sizeof *hellos.agents);
    answers.agents = calloc(count, sizeof *answers.agents);
    require(agents && hellos.agents && answers.agents && request_size > 0, "memory");
    SSL_CTX *context = tls_context();
    for (int index = 0; index < count; index++) {
        SSL *tls = agents[index].tls = SSL_new(context);
        SSL_set_bio(tls, BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
        require(outcome(tls, SSL_connect(tls)) == BLOCKED, "ClientHello");
    }
    epoll = epoll_create1(0);
    setlinebuf(stdout);
    puts("ready");
    if (getchar() == EOF) return 1;

    double start = now();
    for (int opened = 0; ended < count && now() < start + PATIENCE_SECONDS;) {
        struct agent *agent;
        double due = count * (now() - start) / ARRIVAL_SECONDS;
        for (; opened < count && opened < due; opened++) open_connection(&agents[opened], opened);
        while ((agent = take_due(&hellos))) send_hello(agent);
        // One at a time, so that the Agents' own computing does not spread their arrivals.
        if ((agent = take_due(&answers))) send_request(agent);
        poll_agents(agent ? 0 : 1);
    }
    printf("%d %f\n", count - succeeded, now() - start);
    getchar();
}
