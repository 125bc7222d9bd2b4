/* Robots and their work over the bank's local socket.
 *
 *   POST /control/robots {"act", …}
 * of robots, which say their name ("robot") and mostly a task:
 *     lease  {"browser","version"} → {"task":{"id","flow","parameters","saved"},"account","papers"}
 *     beat   {"task","steps"} → {"goes_on"}; with "submits": true, right before what must not be
 *            done twice, also "refusal" where it may not be done
 *     save   {"task","saved"} → {}
 *     file   {"task","kind": "picture" | "download","name","content": Base64} → {"number"}
 *     ask    {"task","text","picture": Base64} → {"question"}
 *     answer {"question"} → {"answer"}, or {} as long as nobody has given one
 *     end    {"task","outcome","why","line","minutes","result","saved","steps"} → {}
 * of whoever runs the bank ("by"):
 *     account    {"system","name","values"}; without values it is removed → {}
 *     permission {"system","document","opens","closes","every_day","per_hour"}; without document it
 *                ends → {}
 * of staff, who say "user" and "password":
 *     collect {"contracts"} → {"asked","refused":[{"contract_no","why"}]}
 *     list    {} → {"tasks":[…],"questions":[…]}, robot_json.h
 *     stop, again {"task"} → {}
 *     file    {"reference","batch"}: an approved suit goes to its court's site → {"way"},
 * site_door.h reply   {"question","answer"} → {} */
#pragma once
#include <pthread.h>

#include "api/robot/site_door.h"
#include "app/robot/robot_desk.h"
#include "host/http_server.h"

enum { ROBOT_BODY_MAX = 96 * 1024 * 1024 };

struct robot_site {
    struct robot_office office;
    pthread_mutex_t     turn; /* one act at a time: some look first, and write in a later step */
    struct site_door    door; /* by which suits go to courts' sites */
};
/* Handlers for http_route "/control/robots", ctx = struct robot_site *; the first takes only what
 * robots say. */
enum gz_err robot_handle_robot(void *ctx, const struct http_request *r, struct http_reply *reply);
enum gz_err robot_handle(void *ctx, const struct http_request *r, struct http_reply *reply);
