/* The systems that may call the bank's signed push API. A caller is never deleted, because the
 * audit log refers to it. */
#pragma once
#include "host/http_signature.h"
#include "store/db/db.h"

enum {
    CALLER_NAME_MAX = 32,
    /* The maximum length, in characters, of the texts that describe an API caller's purpose and its
     * agreement with the bank. */
    CALLER_TEXT_MAX = 100,
    CALLER_SOURCES_MAX = 300,
    CALLER_KEYS_MAX = 2,
};

/* This enum and enum api_caller_right are stored as numbers, so never change the values. */
enum api_caller_lifecycle_state {
    CALLER_REQUESTED = 1,
    CALLER_TESTING,
    CALLER_LIVE,
    CALLER_SUSPENDED,
    CALLER_TERMINATED
};
enum api_caller_right { CALLER_MAY_PUSH = 1, CALLER_MAY_READ = 2, CALLER_MAY_GET_TICKETS = 4 };

struct api_caller_permissions {
    unsigned rights;
    /* The source systems for which the caller may submit records, each ending in a line feed. */
    char     sources[CALLER_SOURCES_MAX + 1];
    bool     must_encrypt_body;
};
struct api_caller_quota {
    uint64_t requests_per_second, concurrent, mib_per_day;
};
/* The settings of a system that calls the bank's API. Changing them needs a second person's
 * approval. */
struct api_caller_settings {
    char purpose[4 * CALLER_TEXT_MAX + 1], agreement[4 * CALLER_TEXT_MAX + 1];
    struct api_caller_permissions access;
    struct api_caller_quota       quota;
    size_t                        keys_n;
    struct http_signing_key       keys[CALLER_KEYS_MAX];
};
struct caller {
    /* The name of the system that calls the API. It is also the organisation name in that system's
     * signing keys. */
    char                            name[CALLER_NAME_MAX + 1];
    enum api_caller_lifecycle_state state;
    /* The day of the calling system's security assessment, counted from 1970, or 0. */
    int64_t                         assessed_day;
    /* The ID of the staff account that last proposed a change to this API caller, or stopped it. */
    int64_t                         asked_by;
    bool                            has_proposal;
    /* The caller's approved settings and its proposed ones. They differ only while a change waits
     * for approval. */
    struct api_caller_settings      terms, proposal;
};
bool caller_owns_source(const struct api_caller_permissions *a, struct bytes source);

/* Adds or replaces a system that may call the bank's API. Requires a transaction. */
enum gz_err api_caller_put(struct db *db, const struct caller *c);
/* Reads the registered API caller with this name. GZ_MISSING: there is none. */
enum gz_err api_caller_get(struct db *db, struct bytes name, struct caller *out);
typedef enum gz_err (*api_caller_visitor)(void *ctx, const struct caller *c);
enum gz_err api_caller_list(struct db *db, api_caller_visitor visit, void *ctx);

struct api_caller_event {
    int64_t      at_s;
    struct bytes action, actor, detail;
};
/* Adds an event to the history of the API caller with this name. Requires a transaction. */
enum gz_err api_caller_event_add(struct db *db, const char *name, const struct api_caller_event *e);
/* api_caller_event_list visits the newest event first. */
typedef enum gz_err (*api_caller_event_visitor)(void *ctx, const struct api_caller_event *e);
enum gz_err api_caller_event_list(struct db *db, const char *name, api_caller_event_visitor visit,
                                  void *ctx);
