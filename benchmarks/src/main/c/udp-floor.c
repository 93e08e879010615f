// The least that a relay of datagrams does: it takes what has arrived in a millisecond with one call, and passes it to
// one Director with another. It keeps no sessions, and does not use segmentation offload.
#include "loopback.h"

enum { BATCH_MAX = 256, DATAGRAM_BYTES_MAX = 512, BATCH_DELAY_MICROS = 1000 };

static char payloads[BATCH_MAX][DATAGRAM_BYTES_MAX];
static struct iovec parts[BATCH_MAX];
static struct mmsghdr batch[BATCH_MAX];

static int relay_batch(int listener, int director) {
    int count = recvmmsg(listener, batch, BATCH_MAX, MSG_WAITFORONE, NULL);
    require(count > 0, "recvmmsg");
    for (int index = 0; index < count; index++) parts[index].iov_len = batch[index].msg_len;
    require(sendmmsg(director, batch, count, 0) == count, "sendmmsg");
    for (int index = 0; index < count; index++) parts[index].iov_len = DATAGRAM_BYTES_MAX;
    return count;
}

int main(int argc, char **argv) {
    require(argc == 4, "expected: PORT DIRECTOR_PORT RECEIVE_BUFFER_BYTES");
    struct sockaddr_in own = loopback(atoi(argv[1])), target = loopback(atoi(argv[2]));
    int listener = socket(AF_INET, SOCK_DGRAM, 0), director = socket(AF_INET, SOCK_DGRAM, 0);
    setsockopt(listener, SOL_SOCKET, SO_RCVBUF, &(int){atoi(argv[3])}, sizeof(int));
    require(bind(listener, (struct sockaddr *)&own, sizeof own) == 0, "bind");
    require(connect(director, (struct sockaddr *)&target, sizeof target) == 0, "connect");
    for (int index = 0; index < BATCH_MAX; index++) {
        parts[index] = (struct iovec){payloads[index], DATAGRAM_BYTES_MAX};
        batch[index].msg_hdr = (struct msghdr){.msg_iov = &parts[index], .msg_iovlen = 1};
    }
    puts("listening");
    fflush(stdout);
    for (;;) {
        if (relay_batch(listener, director) < BATCH_MAX) usleep(BATCH_DELAY_MICROS);
    }
}
