/* The systems that may call the bank's signed port. A caller is never removed, because the audit
 * log names it. */
#pragma once
#include "host/http_signature.h"
#include "store/db/db.h"

enum {
    CALLER_NAME_MAX = 32,
    CALLER_TEXT_MAX = 100, /* characters */
    CALLER_SOURCES_MAX = 300,
    CALLER_KEYS_MAX = 2,
};

/* Both are stored by number: only add. */
enum caller_state { CALLER_ASKED = 1, CALLER_TESTING, CALLER_LIVE, CALLER_STOPPED, CALLER_ENDED };
enum caller_right { CALLER_MAY_PUSH = 1, CALLER_MAY_READ = 2, CALLER_MAY_GET_TICKETS = 4 };

struct caller_access {
    unsigned rights;
    char     sources[CALLER_SOURCES_MAX + 1]; /* of its records; each ends with a line feed */
    bool     must_seal;
};
struct caller_quota {
    uint64_t per_second, at_once, mib_per_day;
};
/* Everything that a second person has to approve. */
struct caller_terms {
    char                 purpose[4 * CALLER_TEXT_MAX + 1], agreement[4 * CALLER_TEXT_MAX + 1];
    struct caller_access access;
    struct caller_quota  quota;
    size_t               keys_n;
    struct http_key      keys[CALLER_KEYS_MAX];
};
struct caller {
    char                name[CALLER_NAME_MAX + 1]; /* the organisation of its keys */
    enum caller_state   state;
    int64_t             assessed_day; /* date_to_days of its security assessment; 0: none */
    int64_t             asked_by;     /* the account that last proposed a change or stopped it */
    bool                has_proposal;
    struct caller_terms terms, proposal; /* equal while nothing waits for approval */
};
bool caller_owns_source(const struct caller_access *a, struct bytes source);

/* In a transaction. Adds the caller or replaces it. */
enum gz_err caller_put(struct db *db, const struct caller *c);
/* GZ_MISSING: no caller has this name. */
enum gz_err caller_get(struct db *db, struct bytes name, struct caller *out);
typedef enum gz_err (*caller_visitor)(void *ctx, const struct caller *c);
enum gz_err caller_list(struct db *db, caller_visitor visit, void *ctx);

struct caller_event {
    int64_t      at_s;
    struct bytes act, person, detail;
};
/* In a transaction. */
enum gz_err caller_event_add(struct db *db, const char *name, const struct caller_event *e);
/* The newest comes first. */
typedef enum gz_err (*caller_event_visitor)(void *ctx, const struct caller_event *e);
enum gz_err caller_event_list(struct db *db, const char *name, caller_event_visitor visit,
                              void *ctx);
