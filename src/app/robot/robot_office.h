/* Work for robots: who asks for it, who does it, what comes of it. Robots are processes of their
 * own
 * (`guzheng robot`), which may end at any moment; what they have not finished goes to another one.
 */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "base/time.h"
#include "robot/flow_shelf.h"
#include "store/evidence/event.h"
#include "store/people/account.h"
#include "store/robot/robot_trace.h"
#include "store/robot/robot_task.h"

/* One thread at a time. */
struct robot_office {
    const struct bank       *bank;
    struct db               *db; /* NULL in a door, whose calls copy it and add their own */
    const struct flow_shelf *flows;
    void                    *ctx;
    void (*ended)(void *ctx); /* a task is over: somebody may take its results */
    /* Sets *refused if nothing may be collected for this loan now. May be NULL. */
    enum gz_err (*admit)(const struct robot_office *o, int64_t matter_id, const char **refused);
};

enum { ROBOT_LEASE_MS = 90 * 1000, ROBOT_TRIES_MAX = 6 };

/* What a task's sealed text says: {"contract_no","parameters","saved","result","why","line"}. */
enum gz_err robot_task_open(const struct robot_office *o, const struct robot_task *t,
                            json_t **text);
/* In place of what it said. */
enum gz_err robot_task_seal(const struct robot_office *o, const json_t *text, struct robot_task *t);

/* Tasks for one loan, one for each flow, that belong together. parameters: of each flow; borrowed.
 * by: 0 is the bank itself. In the caller's transaction. */
struct robot_order {
    int64_t       matter_id, by;
    struct bytes  contract_no;
    size_t        n;
    const char  **flows;
    const json_t *parameters;
    const char   *login;   /* the other system's account that has to do it; NULL: any */
    int64_t       from_ms; /* not before; 0: at once */
};
enum gz_err robot_order_add(const struct robot_office *o, const struct robot_order *order,
                            struct time now, int64_t *round);

/* The loan that any source calls by this number. GZ_MISSING. */
enum gz_err robot_find_loan(const struct robot_office *o, struct bytes contract_no,
                            int64_t *matter_id);
/* All flows that collect (采集), for each of these loans; what waits for a later time comes sooner:
 * {"asked":n,"begins","refused":[{"contract_no","why"}]}. from: "20:00", not before the next time
 * that clocks in Beijing show it, when old systems have less to do; empty: at once, and so is
 * "begins", else a robot_begins_text. GZ_MALFORMED: it is no such time, or a contract is no text.
 */
struct robot_wish {
    const json_t *contracts;
    struct bytes  from;
};
enum gz_err robot_collect(const struct robot_office *o, const struct account *by,
                          const struct robot_wish *wish, struct time now, json_t **answer);
/* When that is, for people: "明天 18:00 起办". from_ms: within a day. */
enum { ROBOT_BEGINS_SIZE = 40 };
const char *robot_begins_text(int64_t from_ms, struct time now, char out[ROBOT_BEGINS_SIZE]);
/* Ends it, now or at its next step. GZ_MISSING: it is over, or there is none. */
enum gz_err robot_stop(const struct robot_office *o, const struct account *by, int64_t task,
                       struct time now);
/* Once more from its last safe point, after a person has mended what stopped it. */
enum gz_err robot_again(const struct robot_office *o, const struct account *by, int64_t task,
                        struct time now);
/* What the robot has asked. GZ_MISSING: somebody was first. */
enum gz_err robot_reply(const struct robot_office *o, const struct account *by, int64_t question,
                        struct bytes answer, struct time now);
