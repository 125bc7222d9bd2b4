/* The HTTP handlers that report this process's alarms to commands, monitoring systems and other
 * processes. They need no ctx. */
#pragma once
#include <jansson.h>

#include "host/alarm_persistence.h"
#include "host/http_server.h"

enum { ALARM_REQUEST_MAX = 16 * 1024 };

/* Serves the local socket of a bank or court platform. GET /control/alarms returns {"alarms":[…]}
 * (host/alarm_json.h). POST /control/alarms with {"code","subject","by","text"} adds an operator's
 * note to that alarm, or without "subject" to all with the code, and returns the same list. */
enum gz_err alarm_handle_control_request(void *ctx, const struct http_request *r,
                                         struct http_reply *reply);
/* Handles GET /control/status on a court's server or a standby server. Returns
 * {"version","alarms"}. A server of a pair also reports the pair's status, as
 * "pair". */
enum gz_err alarm_handle_status_request(void *ctx, const struct http_request *r,
                                        struct http_reply *reply);
/* Handles GET /alarms at a court's witness or a chain node. Other organisations on the chain can
 * reach this endpoint, so the list of alarms omits people's names. */
enum gz_err alarm_handle_public(void *ctx, const struct http_request *r, struct http_reply *reply);
/* Handles GET /metrics, and returns all metrics in the Prometheus text format. */
enum gz_err alarm_handle_metrics_request(void *ctx, const struct http_request *r,
                                         struct http_reply *reply);
/* Parses the note in which an operator says how an alarm was handled. *out borrows from the
 * request. GZ_MISSING: the alarm code is unknown. */
enum gz_err alarm_note_decode(const json_t *request, struct alarm_operator_note *out);

/* A court's witness server or a blockchain node has no command socket. To record how an alarm was
 * handled there, an operator puts a note in this file in its folder. */
#define ALARM_NOTE_FILE "alarm-note.json"
