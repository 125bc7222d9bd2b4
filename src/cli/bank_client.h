/* What the commands say to the running bank or court platform: HTTP over its local socket (mode
 * 0600), JSON both ways. */
#pragma once
#include <jansson.h>

#include "base/buf.h"
#include "host/http_client.h"

struct bank_client;
/* Which service a command expects at the socket. Error messages name it. */
enum socket_service { SERVICE_BANK, SERVICE_COURT, SERVICE_EITHER };

/* socket: a path that lives as long as the client, or NULL for $GUZHENG_SOCKET, else
 * /run/guzheng/bank.sock. A call lasts as long as the bank gets on with some long work; without
 * that GZ_BUSY after 10 minutes, or $GUZHENG_PATIENCE_S. Every error of these functions is said on
 * standard error, with what to do: where nothing answers, and a refusal in the bank's own words. */
enum gz_err bank_client_open(const char *socket, struct bank_client **out);
/* The same for any service. The platform's default socket is /run/guzheng/court.sock. */
enum gz_err bank_client_open_to(enum socket_service service, const char *socket,
                                struct bank_client **out);
/* Both print nothing. A standby serves no command, so here and in the results below it counts as no
 * answer. Scripts that run on both machines of a pair rely on the exit codes that follow. */
bool        bank_client_is_answered(const char *socket);
bool        bank_client_finds_standby(const char *socket);
/* Returns the given socket, else $GUZHENG_SOCKET, else that of the packaged service. */
const char *bank_client_socket(enum socket_service service, const char *given);
/* A refusal is then introduced by these words, which outlive the client, and not by its status. */
void        bank_client_word_refusals(struct bank_client *c, const char *words);
void        bank_client_close(struct bank_client **c); /* for DEFER */
/* GET. *answer (a new reference) only on success. GZ_IO: no answer; GZ_MALFORMED: it was no JSON;
 * else the refusal (error_of_status). */
enum gz_err bank_client_ask(struct bank_client *c, const char *path, json_t **answer);
/* POST, with the same results. request NULL is what json_pack makes of arguments that are no UTF-8:
 * GZ_MALFORMED, nothing is sent. */
enum gz_err bank_client_call(struct bank_client *c, const char *path, const json_t *request,
                             json_t **answer);
/* The two halves of bank_client_call. One thread may read an answer while another posts. */
enum gz_err bank_client_post(struct bank_client *c, const char *path, const json_t *request,
                             struct http_answer *out);
enum gz_err bank_client_read(const struct bank_client *c, const struct http_answer *a,
                             json_t **answer);
/* Under `people: named`, calls carry the kept session (kept_session.h), or sign in with the `user`
 * and `password` of their request. This signs in at once, with a code from standard input. The
 * token lives as long as the client. */
enum gz_err bank_client_sign_in(struct bank_client *c, const char *user, struct bytes password,
                                struct bytes *token);
/* A text of the bank's, whole. */
enum gz_err bank_client_get(struct bank_client *c, const char *path, struct buf *out);
/* A file of the bank's, whatever its size, into the open file fd. */
enum gz_err bank_client_get_file(struct bank_client *c, const char *path, int fd);
