/* The alarms of this process for commands, monitors and its neighbour. The handlers need no ctx. */
#pragma once
#include <jansson.h>

#include "host/alarm_file.h"
#include "host/http_server.h"

enum { ALARM_REQUEST_MAX = 16 * 1024 };

/* At the local socket of a bank or a platform. GET /control/alarms: {"alarms":[…]} of
 * host/alarm_json.h. POST /control/alarms with {"code","subject","by","text"} notes one, or without
 * "subject" each of the code, and answers the same. */
enum gz_err alarm_handle_control(void *ctx, const struct http_request *r, struct http_reply *reply);
/* GET /alarms of a witness or a node, which other members can reach: the same without names. */
enum gz_err alarm_handle_public(void *ctx, const struct http_request *r, struct http_reply *reply);
/* GET /metrics. */
enum gz_err alarm_handle_metrics(void *ctx, const struct http_request *r, struct http_reply *reply);
/* *out borrows from the request. GZ_MISSING: there is no such code. */
enum gz_err alarm_note_decode(const json_t *request, struct alarm_note *out);

/* A witness or a node has no local socket: it takes such a request from this file in its folder. */
#define ALARM_NOTE_FILE "alarm-note.json"
