/* Histories for tests, from and to the JSON of loan_history_json.h. */
#pragma once
#include "app/litigation/history/cache/loan_history_json.h"
#include "host/json_ref.h"
#include "quoted_json.h"

static inline struct loan_history *history_of_quoted(const char *text)
{
    DEFER(json_unref) json_t *json = json_quoted(text);
    struct loan_history      *h = NULL;
    assert_ok(loan_history_decode(json, &h));
    return h;
}

/* Frees the history. */
static inline json_t *json_of_history(struct loan_history *h)
{
    json_t *json = loan_history_encode(h);
    loan_history_free(&h);
    assert_non_null(json);
    return json;
}
