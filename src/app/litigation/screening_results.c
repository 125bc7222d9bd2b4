#include "app/litigation/screening_results.h"

#include <string.h>

#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

void screening_results_fini(struct screening_results *f)
{
    POOL_EACH(one, *f) {
        json_decref(one->records);
        json_decref(one->values);
        json_decref(one->stored_json);
    }
    pool_fini(&f->pool);
    *f = (struct screening_results){0};
}

enum gz_err screening_results_add_with_reason(struct screening_results   *f,
                                              enum screening_finding_code id, struct bytes reason,
                                              const char *remedy)
{
    DEFER(wiped_buf_fini) struct buf           message = {0};
    const struct screening_finding_definition *r = screening_finding_definition_of(id);
    struct screening_result                    one = {
        .id = id,
        .level = r->level,
        .can_override = r->resolved_by == SCREENING_BY_PERSON,
        .place = r->complaint_row,
        .reason = pool_copy_string(&f->pool, reason),
        .effect = r->effect,
    };
    one.title = r->title[0] != 0 ? r->title : one.reason;
    one.remedy = remedy == NULL ? r->remedy : pool_copy_string(&f->pool, bytes_str(remedy));
    TRY(buf_add(&message, reason));
    if (r->remedy_separator[0] != 0 && one.remedy[0] != 0)
        TRY(buf_add_all(&message, r->remedy_separator, one.remedy));
    one.message = pool_copy_string(&f->pool, buf_bytes(&message));
    one.note = one.guarantor = one.party = one.missing_field_label = "";
    one.evidence_kind = one.evidence_about = one.evidence_id = one.facts = "";
    POOL_APPEND(&f->pool, *f, &one);
    f->blocking_n += r->level == SCREENING_STOP;
    f->warnings_n += r->level == SCREENING_NOTICE;
    return pool_check_for_failed_allocation(&f->pool);
}

enum gz_err screening_results_add(struct screening_results *f, enum screening_finding_code id,
                                  const struct bytes *message_args)
{
    DEFER(wiped_buf_fini) struct buf reason = {0};
    TRY(screening_finding_append_message(id, message_args, &reason));
    return screening_results_add_with_reason(f, id, buf_bytes(&reason), NULL);
}

struct screening_result *screening_results_last_added(const struct screening_results *f)
{
    return &f->all[f->n - 1];
}

const struct screening_result *screening_results_find(const struct screening_results *f,
                                                      enum screening_finding_code     id)
{
    POOL_EACH(one, *f)
        if (one->id == id) return one;
    return NULL;
}

/* --- overriding screening results ------------------------------------------------------------- */

void screening_result_make_warning(struct screening_results *f, struct screening_result *one)
{
    if (one->level != SCREENING_STOP) return;
    one->level = SCREENING_NOTICE;
    f->blocking_n--;
    f->warnings_n++;
}

void screening_result_override(struct screening_results *f, struct screening_result *one,
                               const char *reason)
{
    if (!one->can_override || one->override_reason != NULL || reason == NULL ||
        !text_says_something(bytes_str(reason)) || strlen(reason) > DECISION_MAX)
        return;
    const char *copy = pool_copy_string(&f->pool, bytes_str(reason));
    if (f->pool.has_failed) return;
    one->override_reason = copy;
    screening_result_make_warning(f, one);
}

const char *screening_reason_in_request(const json_t *reasons, enum screening_finding_code id)
{
    return json_member_str(reasons, screening_finding_definition_of(id)->code);
}

void screening_results_override(struct screening_results *f, const json_t *reasons)
{
    POOL_EACH(one, *f)
        screening_result_override(f, one, screening_reason_in_request(reasons, one->id));
}

bool screening_result_is_declaration(const struct screening_result *one)
{
    return one->id == SCREENING_PAPER_DECLARES_DUE ||
           (one->id == SCREENING_LOAN_NOT_DUE && one->override_reason != NULL);
}

/* --- converting screening results to and from JSON -------------------------------------------- */

/* Finds the kind of a stored screening result from its "code" and "source" (the check that raised
 * it). Older data has no source; if several kinds then share the code, one that does not block
 * drafting the suit is chosen. */
static bool find_code_of_stored_result(const json_t *row, enum screening_finding_code *out)
{
    const struct bytes code = json_member_bytes(row, "code");
    const char        *source = json_string_value(json_object_get(row, "source"));
    for (enum check_that_raised_screening_finding s = 0; s < SCREENING_SOURCES_N; s++) {
        if (!screening_code_from_name(s, code, out)) continue;
        if (source != NULL
                ? strcmp(source, screening_source_name(s)) == 0
                : s < SCREENING_FROM_PAPER &&
                      screening_finding_definition_of(*out)->resolved_by != SCREENING_BY_RECORDS)
            return true;
    }
    return false;
}

static const char *json_text_or_default(const json_t *stored, const char *fallback)
{
    return json_is_string(stored) ? json_string_value(stored) : fallback;
}

/* Loads a screening result that was saved with a draft suit. Its saved message is preferred to the
 * current standard text, because the bank officer based his decision on that wording. */
enum gz_err screening_results_add_stored(struct screening_results *f, json_t *row)
{
    enum screening_finding_code id = SCREENING_CODES_N;
    if (!find_code_of_stored_result(row, &id)) return GZ_CORRUPT;
    TRY(screening_results_add_with_reason(f, id, json_member_bytes(row, "words"), ""));
    struct screening_result *one = screening_results_last_added(f);
    screening_result_make_warning(f, one);
    const char   *grade = json_member_str(row, "grade");
    const json_t *can_decide = json_object_get(row, "can_decide");
    for (enum screening_severity level = SCREENING_STOP; level <= SCREENING_FIXED; level++)
        if (strcmp(grade, screening_severity_name(level)) == 0) one->level = level;
    if (can_decide != NULL) one->can_override = json_is_true(can_decide);
    one->stored_json = json_incref(row);
    one->place = json_text_or_default(json_object_get(row, "place"), one->place);
    one->title = json_text_or_default(json_object_get(row, "title"), one->title);
    one->reason = json_text_or_default(json_object_get(row, "reason"), one->reason);
    one->effect = json_text_or_default(json_object_get(row, "effect"), one->effect);
    one->remedy = json_member_str(row, "remedy");
    one->override_reason = json_string_value(json_object_get(row, "decision"));
    one->note = json_member_str(row, "note");
    one->guarantor = one->party = json_member_str(row, "guarantor");
    one->records = json_incref(json_object_get(row, "records"));
    one->values = json_incref(json_object_get(row, "values"));
    return GZ_OK;
}

json_t *screening_result_json(const struct screening_result *one)
{
    const struct screening_finding_definition *r = screening_finding_definition_of(one->id);
    DEFER(json_unref) json_t                  *row =
        JSON_OBJECT_OF(PUT("level", screening_severity_label(one->level)), PUT("code", r->code),
                       PUT("place", one->place), PUT("words", one->message),
                       PUT("source", screening_source_name(r->source)),
                       PUT("grade", screening_severity_name(one->level)),
                       PUT("who", name_of_who_can_resolve_screening_problem(r->resolved_by)),
                       PUT("can_decide", one->can_override), PUT("title", one->title),
                       PUT("reason", one->reason), PUT("effect", one->effect),
                       PUT("remedy", one->remedy), PUT_IF(one->note[0] != 0, "note", one->note),
                       PUT_IF_ANY("records", json_incref(one->records)),
                       PUT_IF_ANY("values", json_incref(one->values)),
                       PUT_IF(one->guarantor[0] != 0, "guarantor", one->guarantor),
                       PUT_IF(one->missing_field_label[0] != 0, "lacks", one->missing_field_label),
                       PUT_IF(one->evidence_kind[0] != 0, "evidence_kind", one->evidence_kind),
                       PUT_IF(one->evidence_about[0] != 0, "evidence_about", one->evidence_about),
                       PUT_IF(one->evidence_id[0] != 0, "evidence_id", one->evidence_id),
                       PUT_IF(one->offers_books, "offers_books", one->offers_books),
                       PUT_IF_ANY("decision", one->override_reason));
    return one->stored_json == NULL || json_object_update(row, one->stored_json) == 0
               ? json_incref(row)
               : NULL;
}

json_t *screening_results_json(const struct screening_results *f)
{
    DEFER(json_unref) json_t      *list = json_array();
    const struct screening_result *stop = screening_results_find(f, SCREENING_LOAN_NOT_DUE);
    const struct screening_result *notice = screening_results_find(f, SCREENING_PAPER_DECLARES_DUE);
    POOL_EACH(one, *f) {
        struct screening_result shown = *one;
        if (notice != NULL && one != notice && screening_result_is_declaration(one)) continue;
        if (one == notice && stop != NULL) shown.override_reason = stop->override_reason;
        if (json_array_append_new(list, screening_result_json(&shown)) != 0) return NULL;
    }
    return json_incref(list);
}

void screening_results_note_compared(struct screening_results *f, const char *label)
{
    for (size_t i = 0; i < f->compared_n; i++)
        if (strcmp(f->compared[i], label) == 0) return;
    assert(f->compared_n < COMPARED_MAX);
    f->compared[f->compared_n++] = label;
}
