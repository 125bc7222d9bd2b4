#include "robot/web_socket_client.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>

#include "core/base64.h"
#include "host/file.h"
#include "host/host.h"

enum {
    KEY_SIZE = 16,
    MASK_SIZE = 4,
    HEAD_MAX = 8192, /* The most bytes accepted in the HTTP handshake response. */
    SHORT_MAX = 125, /* The longest payload whose length fits in the frame's second byte. */
    LENGTH_16 = 126, /* The length code for "a two-byte length follows". */
    MESSAGE_MAX = 0xffff,
    IS_LAST_TEXT = 0x81,
    IS_MASKED = 0x80,
};

static enum gz_err connect_loopback(unsigned port, int wait_ms, int *out)
{
    const struct sockaddr_in to = {.sin_family = AF_INET,
                                   .sin_port = htons((uint16_t)port),
                                   .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    const struct timeval     wait = {wait_ms / 1000, wait_ms % 1000 * 1000};
    DEFER(file_close) int    fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &wait, sizeof wait) != 0 ||
        setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &wait, sizeof wait) != 0 ||
        connect(fd, (const struct sockaddr *)&to, sizeof to) != 0)
        return GZ_IO;
    *out = fd;
    fd = -1;
    return GZ_OK;
}

static enum gz_err send_all_bytes(int fd, struct bytes data)
{
    while (data.n > 0) {
        const ssize_t n = send(fd, data.p, data.n, MSG_NOSIGNAL);
        if (n <= 0) return GZ_IO;
        data = bytes_slice(data, (size_t)n, data.n);
    }
    return GZ_OK;
}

static enum gz_err receive_bytes(int fd, uint8_t *out, size_t n)
{
    return recv(fd, out, n, MSG_WAITALL) == (ssize_t)n ? GZ_OK : GZ_IO;
}

/* Sec-WebSocket-Accept is not checked, because the server is our own driver. */
static enum gz_err web_socket_handshake(int fd, unsigned port, const char *path)
{
    DEFER(buf_fini) struct buf request = {0}, head = {0};
    uint8_t                    key[KEY_SIZE];
    random_bytes(key, sizeof key);
    TRY(buf_addf(&request, "GET %s HTTP/1.1\r\nHost: 127.0.0.1:%u\r\nUpgrade: websocket\r\n", path,
                 port));
    TRY(buf_add_str(&request, "Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
                              "Sec-WebSocket-Key: "));
    TRY(base64_add(BASE64_STD_PADDED, (struct bytes){key, sizeof key}, &request));
    TRY(buf_add_str(&request, "\r\n\r\n"));
    TRY(send_all_bytes(fd, buf_bytes(&request)));
    while (head.n < 4 || memcmp(head.p + head.n - 4, "\r\n\r\n", 4) != 0) {
        uint8_t byte;
        if (head.n == HEAD_MAX) return GZ_MALFORMED;
        TRY(receive_bytes(fd, &byte, 1));
        TRY(buf_add_byte(&head, byte));
    }
    return bytes_starts(buf_bytes(&head), BYTES_LIT("HTTP/1.1 101")) ? GZ_OK : GZ_MALFORMED;
}

/* Sends one WebSocket text frame. Its payload is masked with a random key, as RFC 6455 requires of
 * clients. */
static enum gz_err send_text_frame(int fd, struct bytes text)
{
    DEFER(buf_fini) struct buf frame = {0};
    uint8_t                    mask[MASK_SIZE];
    if (text.n > MESSAGE_MAX) return GZ_LIMIT;
    random_bytes(mask, sizeof mask);
    TRY(buf_add_byte(&frame, IS_LAST_TEXT));
    if (text.n <= SHORT_MAX) TRY(buf_add_byte(&frame, (uint8_t)(IS_MASKED | text.n)));
    else {
        TRY(buf_add_byte(&frame, IS_MASKED | LENGTH_16));
        TRY(buf_add_byte(&frame, (uint8_t)(text.n >> 8)));
        TRY(buf_add_byte(&frame, (uint8_t)text.n));
    }
    TRY(buf_add(&frame, (struct bytes){mask, sizeof mask}));
    for (size_t i = 0; i < text.n; i++) TRY(buf_add_byte(&frame, text.p[i] ^ mask[i % MASK_SIZE]));
    return send_all_bytes(fd, buf_bytes(&frame));
}

static enum gz_err receive_text_frame(int fd, struct buf *out)
{
    uint8_t head[2], length[2];
    TRY(receive_bytes(fd, head, sizeof head));
    size_t n = head[1];
    if (head[0] != IS_LAST_TEXT || n > LENGTH_16) return GZ_MALFORMED;
    if (n == LENGTH_16) {
        TRY(receive_bytes(fd, length, sizeof length));
        n = (size_t)length[0] << 8 | length[1];
    }
    out->n = 0;
    TRY(buf_reserve(out, n));
    TRY(receive_bytes(fd, out->p, n));
    out->n = n;
    return GZ_OK;
}

enum gz_err web_socket_request(unsigned port, const char *path, struct bytes request, int wait_ms,
                               struct buf *response)
{
    DEFER(file_close) int fd = -1;
    TRY(connect_loopback(port, wait_ms, &fd));
    TRY(web_socket_handshake(fd, port, path));
    TRY(send_text_frame(fd, request));
    return receive_text_frame(fd, response);
}
