/* The commands about robots on the bank's local socket: POST /control/robots {"act", …}.
 *
 * From robots, which send their name as "robot":
 * - lease {"browser","version"} → {"task":{"id","flow","parameters","saved"},"account","papers"}
 * - beat {"task","steps"} → {"goes_on"}. A robot adds "submits": true just before a step that must
 * not happen twice, and gets "refusal" if the step is not allowed.
 * - save {"task","saved"} → {}
 * - file {"task","kind": "picture" | "download","name","content": Base64} → {"number"}
 * - ask {"task","text","picture": Base64} → {"question"}
 * - answer {"question"} → {"answer"}, or {} until somebody has answered
 * - end {"task","outcome","why","line","minutes","result","saved","steps"} → {}
 *
 * From operators, who send their name as "by":
 * - account {"system","name","values"} → {}. Without "values", the account is removed.
 * - permission {"system","document","opens","closes","every_day","per_hour"} → {}. Without
 * "document", the permission ends.
 *
 * From staff, who send "user" and "password":
 * - collect {"contracts"} → {"asked","refused":[{"contract_no","why"}]}
 * - list {} → {"tasks":[…],"questions":[…]} (robot_task_json.h)
 * - stop, again {"task"} → {}
 * - file {"reference","batch"} → {"way"}. Files an approved suit on its court's website
 * (court_website_suit_filing.h).
 * - reply {"question","answer"} → {} */
#pragma once
#include <pthread.h>

#include "api/robot/court_website_suit_filing.h"
#include "app/robot/robot_worker_api.h"
#include "host/http_server.h"

enum { ROBOT_BODY_MAX = 96 * 1024 * 1024 };

struct robot_route_context {
    struct robot_task_context office;
    pthread_mutex_t lock; /* Serialises actions, because some read first and write later. */
    struct website_filing_context
        door; /* The context with which robots file suits on courts' websites. */
};
/* The handlers of /control/robots: the first for requests from robots, the second for commands from
 * staff. Their ctx is a struct robot_route_context *. */
enum gz_err robot_handle_robot_socket_request(void *ctx, const struct http_request *r,
                                              struct http_reply *reply);
enum gz_err robot_handle_bank_socket_request(void *ctx, const struct http_request *r,
                                             struct http_reply *reply);
