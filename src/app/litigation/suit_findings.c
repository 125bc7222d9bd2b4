#include "app/litigation/suit_findings.h"

#include <assert.h>
#include <string.h>

#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_object_of.h"

void suit_findings_fini(struct suit_findings *f)
{
    json_decref(f->list);
    *f = (struct suit_findings){0};
}

/* --- one row ---------------------------------------------------------------------------------- */

static bool find_in_table(const json_t *row, enum finding *out)
{
    for (enum finding_source s = 0; s < FINDING_SOURCES_N; s++)
        if (strcmp(json_member_str(row, "source"), finding_source_name(s)) == 0)
            return finding_named(s, json_member_bytes(row, "code"), out);
    return false;
}

enum finding finding_of(const json_t *row)
{
    enum finding id = FINDINGS_N;
    const bool   is_known = find_in_table(row, &id);
    assert(is_known);
    return id;
}

enum finding_level finding_level_of(const json_t *row)
{
    const char *grade = json_member_str(row, "grade");
    if (strcmp(grade, finding_level_name(FINDING_STOP)) == 0) return FINDING_STOP;
    return strcmp(grade, finding_level_name(FINDING_FIXED)) == 0 ? FINDING_FIXED : FINDING_NOTICE;
}

bool finding_is(const json_t *row, enum finding id)
{
    const struct finding_row *r = finding_row(id);
    return strcmp(json_member_str(row, "code"), r->code) == 0 &&
           strcmp(json_member_str(row, "source"), finding_source_name(r->source)) == 0;
}

static json_t *row_json(const struct finding_row *r, struct bytes reason, const char *remedy,
                        struct bytes words)
{
    return JSON_OBJECT_OF(
        PUT("level", finding_level_label(r->level)), PUT("code", r->code), PUT("place", r->place),
        PUT("words", words), PUT("source", finding_source_name(r->source)),
        PUT("grade", finding_level_name(r->level)), PUT("who", finding_who_name(r->who)),
        PUT("can_decide", (bool)(r->who == FINDING_BY_PERSON)),
        PUT("title", r->title[0] != 0 ? bytes_str(r->title) : reason), PUT("reason", reason),
        PUT("effect", r->effect), PUT("remedy", remedy));
}

/* --- adding ----------------------------------------------------------------------------------- */

enum gz_err suit_findings_add_said(struct suit_findings *f, enum finding id, struct bytes reason,
                                   const char *remedy)
{
    DEFER(wiped_buf_fini) struct buf words = {0};
    const struct finding_row        *r = finding_row(id);
    if (remedy == NULL) remedy = r->remedy;
    TRY(buf_add(&words, reason));
    if (r->joint[0] != 0 && remedy[0] != 0) TRY(buf_add_all(&words, r->joint, remedy));
    if (f->list == NULL) f->list = json_array();
    if (json_array_append_new(f->list, row_json(r, reason, remedy, buf_bytes(&words))) != 0)
        return GZ_MEMORY;
    f->stops += r->level == FINDING_STOP;
    f->warnings += r->level == FINDING_NOTICE;
    return GZ_OK;
}

enum gz_err suit_findings_add(struct suit_findings *f, enum finding id, const struct bytes *fill)
{
    DEFER(wiped_buf_fini) struct buf reason = {0};
    TRY(finding_say(id, fill, &reason));
    return suit_findings_add_said(f, id, buf_bytes(&reason), NULL);
}

/* A row without source: of those with its code, the one that a draft can have gone on over. */
static bool find_kept(const json_t *row, enum finding *out)
{
    if (json_object_get(row, "source") != NULL) return find_in_table(row, out);
    for (enum finding_source s = 0; s < FINDING_FROM_PAPER; s++)
        if (finding_named(s, json_member_bytes(row, "code"), out) &&
            finding_row(*out)->who != FINDING_BY_RECORDS)
            return true;
    return false;
}

/* What a row has stays as it was when somebody decided about it. */
enum gz_err suit_findings_add_kept(struct suit_findings *f, const json_t *rows)
{
    for (size_t i = 0; i < json_array_size(rows); i++) {
        json_t      *kept = json_array_get(rows, i);
        enum finding id = FINDINGS_N;
        if (!find_kept(kept, &id)) return GZ_CORRUPT;
        TRY(suit_findings_add_said(f, id, json_member_bytes(kept, "words"), ""));
        suit_findings_soften(f, suit_findings_last(f));
        if (json_object_update(suit_findings_last(f), kept) != 0) return GZ_MEMORY;
    }
    return GZ_OK;
}

/* --- the list --------------------------------------------------------------------------------- */

json_t *suit_findings_last(const struct suit_findings *f)
{
    return json_array_get(f->list, json_array_size(f->list) - 1);
}

json_t *suit_findings_find(const struct suit_findings *f, enum finding id)
{
    for (size_t i = 0; i < json_array_size(f->list); i++)
        if (finding_is(json_array_get(f->list, i), id)) return json_array_get(f->list, i);
    return NULL;
}

void suit_findings_soften(struct suit_findings *f, json_t *row)
{
    if (finding_level_of(row) != FINDING_STOP) return;
    json_object_set_new(row, "level", json_string(finding_level_label(FINDING_NOTICE)));
    json_object_set_new(row, "grade", json_string(finding_level_name(FINDING_NOTICE)));
    f->stops--;
    f->warnings++;
}

void suit_findings_decide(struct suit_findings *f, const json_t *reasons)
{
    for (size_t i = 0; i < json_array_size(f->list); i++) {
        json_t                   *row = json_array_get(f->list, i);
        const struct finding_row *r = finding_row(finding_of(row));
        const char               *reason = json_member_str(reasons, r->code);
        if (r->who != FINDING_BY_PERSON || json_object_get(row, "decision") != NULL ||
            !text_says_something(bytes_str(reason)) || strlen(reason) > DECISION_MAX)
            continue;
        suit_findings_soften(f, row);
        json_object_set_new(row, "decision", json_string(reason));
    }
}
