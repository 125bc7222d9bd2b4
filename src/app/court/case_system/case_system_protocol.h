/* The protocol of the courts' case system: field names translated by the mapping, and signed HTTP
 * calls. Their errors are those of case_system_answer.h. */
#pragma once
#include "app/court/case_system/case_system_answer.h"
#include "app/court/filing_content.h"
#include "base/time.h"
#include "host/http_client_stream.h"

enum { CASE_TARGET_MAX = 512 };

/* Returns the case system's name for the platform's `name`, from the mapping file's table
 * `mapping_table`; "" if there is none. */
const char   *case_system_translate_name(const struct case_system_config *s,
                                         const char *mapping_table, const char *name);
/* Translates `name` into the case system's field name, and returns that field of `object`. The
 * value is borrowed, or NULL. */
const json_t *case_system_get_field_by_platform_name(const struct case_system_config *s,
                                                     const json_t *object, const char *name);
/* Returns one value, such as the result, from a case system event's details, or NULL. `name` is
 * this platform's name for the value. The result is borrowed. */
const json_t *case_system_get_event_detail(const struct case_system_config *s, const json_t *event,
                                           const char *name);
/* Returns the mapping's rule for the event's type, or NULL. */
const json_t *case_system_event_rule(const struct case_system_config *s, const json_t *event);
/* Returns the URL path in the mapping's setting `path_key`, or "". */
const char   *case_system_path(const struct case_system_config *s, const char *path_key);
/* Converts a Beijing time such as "2026-12-24 09:30:00" or "2026-12-24 09:30" to RFC 3339. Returns
 * NULL if `time_text` is not such a time. */
const char   *case_system_time_to_rfc3339(const json_t *time_text, char out[TIME_TEXT_SIZE]);

/* The options of one signed HTTP request to the case system. A member that is 0 gets its
 * default. */
struct case_system_call_options {
    struct http_client *http; /* the client for a GET; a POST opens a connection of its own */
    unsigned            timeout_ms;
    size_t              response_size_max;
    const _Atomic bool *is_stopping; /* once the flag is set, the wait for an answer is abandoned */
    struct buf         *why; /* receives the reason of a failure; lists and lookups need it */
    /* With is_stopping: called about once a second while an answer is late. It must not use `http`,
     * and its time does not count towards the timeout. */
    void (*meanwhile)(void *ctx);
    void *ctx;
};
/* Sends a GET, and sets *body to a new reference, also on failure. */
enum gz_err case_system_http_get(const struct case_system_config *s,
                                 struct case_system_call_options call, const char *target,
                                 json_t **body);
/* Adds the first or next page of a list to *rows (case_system_answer_add_rows). GZ_MISSING: no
 * further page can be had. */
enum gz_err case_system_get_next_page(const struct case_system_config *s,
                                      struct case_system_call_options call, const char *target,
                                      const char *key, struct case_system_rows *rows);

struct case_system_lookup {
    enum { LOOKUP_SUIT, LOOKUP_FOLLOW_UP, LOOKUP_FILES } kind;
    const char *receipt_id;
    int         file_number; /* 0 asks for all files; the answer may hold others in any case */
};
/* Gives the case system's rows for this receipt ID, and none on failure. */
enum gz_err case_system_look_up(const struct case_system_config *s,
                                struct case_system_call_options  call,
                                struct case_system_lookup lookup, struct case_system_rows *out);
/* Posts `object` to the case system at most once, even if the connection breaks. `path_key` names
 * the mapping file's setting that holds the URL path. */
enum gz_err case_system_http_post(const struct case_system_config *s,
                                  struct case_system_call_options call, const char *path_key,
                                  const json_t *object);
/* Streams a large POST to the case system, at most once. The signature is sent before the body, so
 * `bodies` holds two sources of the same bytes: one to sign and one to send. An error of the first
 * source is returned unchanged. */
enum gz_err case_system_http_post_stream(const struct case_system_config *s,
                                         struct case_system_call_options call, const char *path_key,
                                         const struct http_body_source bodies[2]);
