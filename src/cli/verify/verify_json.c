#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/verify/known_kinds.h"
#include "base/text.h"
#include "cli/verify/verify_report.h"
#include "core/base64.h"
#include "core/self_signed.h"
#include "host/path_text.h"

/* Into an object, or the process ends: half a report must never look like a whole one. */
static void set(json_t *object, const char *name, json_t *value)
{
    if (value != NULL && json_object_set_new(object, name, value) == 0) return;
    fputs("guzheng verify: 内存不足 (out of memory)\n", stderr);
    exit(2);
}

static void append(json_t *array, json_t *value)
{
    if (value != NULL && json_array_append_new(array, value) == 0) return;
    fputs("guzheng verify: 内存不足 (out of memory)\n", stderr);
    exit(2);
}

static json_t *text(struct bytes b)
{
    return json_stringn((const char *)b.p, b.n);
}

static json_t *text_or_null(const char *s)
{
    return s == NULL ? json_null() : json_string(s);
}

static json_t *path_json(const char *path)
{
    char out[PATH_MAX];
    return json_string(path_text(path, out, sizeof out));
}

static json_t *base64_text(enum base64_variant variant, struct hash h)
{
    char text_of_hash[64];
    base64_encode(variant, BYTES_OF(h.b), text_of_hash);
    return json_stringn(text_of_hash, base64_encoded_size(variant, HASH_SIZE));
}

static json_t *hex_text(struct hash h)
{
    char hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(h.b), hex);
    return json_string(hex);
}

/* 0: not established. */
static json_t *unix_time(uint64_t t)
{
    return t == 0 ? json_null() : json_integer((json_int_t)t);
}

static json_t *entry_json(const struct verify_report *r)
{
    const struct entry *e = &r->entry;
    if (!r->has_entry) return json_null();
    json_t *o = json_object();
    set(o, "id", text(e->id));
    set(o, "org", text(e->org));
    set(o, "kind", text(e->kind));
    set(o, "matter", text(e->matter));
    set(o, "seq", json_integer((json_int_t)e->seq));
    set(o, "prev", e->has_prev ? base64_text(BASE64_URL_BARE, e->prev) : json_null());
    set(o, "recorded_at", text(e->recorded_at_text));
    set(o, "supersedes", e->supersedes.n == 0 ? json_null() : text(e->supersedes));
    set(o, "suite", json_string(suite_name(e->suite)));
    set(o, "fingerprint", base64_text(BASE64_URL_BARE, r->fingerprint));
    return o;
}

static json_t *value_json(const struct disclosure *d)
{
    json_t *value =
        json_loadb((const char *)d->value.p, d->value.n, JSON_DECODE_ANY | JSON_ALLOW_NUL, NULL);
    return value != NULL ? value : text(d->value);
}

static json_t *values_json(const struct disclosure *list, size_t n)
{
    json_t *o = json_object();
    for (size_t i = 0; i < n; i++) {
        const struct disclosure *d = &list[i];
        char                    *name = strndup((const char *)d->name.p, d->name.n);
        if (name == NULL) exit(2);
        set(o, name, value_json(d));
        free(name);
    }
    return o;
}

static json_t *check_json(enum lang lang, unsigned check, enum verify_outcome outcome,
                          const char *detail)
{
    json_t *o = json_object();
    set(o, "check", json_integer(check));
    set(o, "name", json_string(wording_check(LANG_EN, check)));
    set(o, "outcome", json_string(wording_outcome_word(outcome)));
    set(o, "detail", text_or_null(wording_reason(lang, detail)));
    return o;
}

static json_t *checks_json(enum lang lang, const struct verified *v)
{
    json_t *list = json_array();
    for (unsigned i = 1; i <= VERIFY_CHECKS; i++)
        append(list,
               i == CHECK_FILES && v->uncompared != NULL
                   ? check_json(lang, i, OUTCOME_FAILED, v->uncompared)
                   : check_json(lang, i, v->report.outcomes[i - 1], verify_detail(&v->report, i)));
    if (v->set_reason != NULL)
        append(list, check_json(lang, CHECK_SET, OUTCOME_FAILED, v->set_reason));
    return list;
}

static json_t *witnesses_json(const struct verify_report *r)
{
    json_t *o = json_object();
    if (r->version == NULL || r->quorum_time == 0) return o;
    for (size_t i = 0; i < policy_count_witnesses(r->version->policy); i++)
        if (r->witness_times[i] != 0)
            set(o, policy_witness(r->version->policy, i, NULL)->name,
                unix_time(r->witness_times[i]));
    return o;
}

static json_t *times_json(const struct verify_report *r)
{
    const bool          has_lag = r->proven_time != 0 && r->quorum_time <= TIME_SHOWN_MAX;
    char                occurred[TIME_TEXT_SIZE];
    uint64_t            late_after_s;
    const enum lateness lateness = report_lateness(r, &late_after_s);
    json_t             *o = json_object();
    set(o, "recorded_at", r->has_entry ? text(r->entry.recorded_at_text) : json_null());
    set(o, "occurred_at",
        r->has_occurred_at ? json_string(time_encode(r->occurred_at, BEIJING_MINUTES, occurred))
                           : json_null());
    set(o, "quorum_time", unix_time(verify_witnessed_time(r)));
    set(o, "proven_time", unix_time(r->proven_time));
    set(o, "lag_recorded_ms",
        has_lag ? json_integer(verify_lag_ms(r, r->entry.recorded_at)) : json_null());
    set(o, "lag_occurred_ms",
        has_lag && r->has_occurred_at ? json_integer(verify_lag_ms(r, r->occurred_at))
                                      : json_null());
    set(o, "late",
        lateness == LATENESS_UNKNOWN ? json_null() : json_boolean(lateness == LATENESS_LATE));
    set(o, "witnesses", witnesses_json(r));
    return o;
}

static json_t *self_signed_json(const struct verified *v)
{
    const struct verify_report *r = &v->report;
    json_t                     *o = json_object();
    set(o, "signer", text(policy_self_signer(r->version->policy)));
    set(o, "stated_time", unix_time(verify_stated_time(r)));
    set(o, "lacks_only_witness", json_boolean(verified_lacks_only_witness(v)));
    return o;
}

static json_t *originals_json(const struct verified *v)
{
    json_t *list = json_array();
    for (size_t i = 0; i < v->originals_n; i++) {
        json_t *o = json_object();
        set(o, "path", path_json(v->original_paths[i]));
        set(o, "size", json_integer((json_int_t)v->originals[i].size));
        set(o, "sm3", hex_text(v->originals[i].sm3));
        set(o, "sha256", hex_text(v->originals[i].sha256));
        append(list, o);
    }
    return list;
}

static json_t *strays_json(const struct verified *v)
{
    json_t *list = json_array();
    for (size_t i = 0; i < v->originals_n; i++)
        if (verified_is_stray(v, i)) append(list, path_json(v->original_paths[i]));
    return list;
}

static json_t *correction_json(const struct verified *v, const struct correction *c)
{
    const struct disclosure *old = verified_corrected(v, c);
    json_t                  *o = json_object();
    set(o, "id", json_string(c->id));
    set(o, "index", json_integer((json_int_t)c->index));
    set(o, "field", old == NULL ? text_or_null(c->field) : text(old->name));
    set(o, "old", old == NULL ? json_null() : value_json(old));
    set(o, "value", text_or_null(c->value));
    set(o, "reason", text_or_null(c->reason));
    set(o, "certificate", path_json(c->path));
    return o;
}

/* Of a correction that only the node knows, nothing but its index can be told. */
static json_t *corrections_json(const struct verified *v)
{
    json_t *list = json_array();
    for (size_t i = 0; i < v->corrections_n; i++)
        append(list, correction_json(v, &v->corrections[i]));
    if (verified_lacks_correction(v))
        append(list, json_pack("{s:n, s:I, s:n, s:n, s:n, s:n, s:n}", "id", "index",
                               (json_int_t)v->corrected_by, "field", "old", "value", "reason",
                               "certificate"));
    return list;
}

/* Only after check 4 passed is the position more than a claim. */
static json_t *position_json(const struct verify_report *r)
{
    if (r->outcomes[3] != OUTCOME_PASSED || r->checkpoint.size == 0) return json_null();
    json_t *o = json_object();
    set(o, "origin", text(r->checkpoint.origin));
    set(o, "index", json_integer((json_int_t)r->index));
    set(o, "size", json_integer((json_int_t)r->checkpoint.size));
    set(o, "root", base64_text(BASE64_STD_PADDED, r->checkpoint.root));
    return o;
}

/* Indexes in the log of what the asked node says are notes of this record; null: it knows none. */
static json_t *notes_json(const struct node_notes *notes)
{
    if (!notes->is_known) return json_null();
    json_t *list = json_array();
    for (size_t i = 0; i < notes->n && i < NODE_NOTES_MAX; i++)
        append(list, json_integer((json_int_t)notes->indexes[i]));
    return list;
}

/* Those that were verified against a given authority. */
static json_t *timestamps_json(const struct seen_timestamps *t)
{
    json_t *list = json_array();
    for (size_t i = 0; i < t->n; i++) {
        json_t *o = json_object();
        set(o, "authority", json_string(t->list[i].authority));
        set(o, "time", json_integer((json_int_t)t->list[i].time.s));
        append(list, o);
    }
    return list;
}

json_t *verify_report_json(enum lang lang, const struct verified *v)
{
    const struct verify_report *r = &v->report;
    const unsigned              check = verified_check(v);
    json_t                     *o = json_object();
    set(o, "certificate", path_json(v->path));
    set(o, "form", json_string(form_word(v->form)));
    set(o, "result", json_string(wording_result(LANG_EN, verified_result(v))));
    set(o, "check", check == 0 ? json_null() : json_integer(check));
    set(o, "reason", text_or_null(wording_reason(lang, verified_reason(v))));
    set(o, "checks", checks_json(lang, v));
    set(o, "entry", entry_json(r));
    set(o, "disclosed", values_json(r->disclosures, r->disclosures_n));
    set(o, "altered", values_json(r->altered, r->altered_n));
    set(o, "originals", originals_json(v));
    set(o, "strays", strays_json(v));
    set(o, "uncompared", json_boolean(verified_is_uncompared(v)));
    set(o, "files_missing", json_integer((json_int_t)r->files_missing));
    set(o, "position", position_json(r));
    set(o, "quorum_time", unix_time(verify_witnessed_time(r)));
    set(o, "proven_time", unix_time(r->proven_time));
    if (verify_stated_time(r) != 0) set(o, "self_signed", self_signed_json(v));
    set(o, "times", times_json(r));
    set(o, "timestamps", timestamps_json(&v->timestamps));
    set(o, "notes", notes_json(&v->notes));
    set(o, "corrections", corrections_json(v));
    return o;
}
