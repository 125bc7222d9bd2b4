#include "app/litigation/correction/correction_history.h"

#include <string.h>

#include "app/litigation/correction/suit_correction_forms.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/loan/party_classification.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "store/evidence/record.h"
#include "store/people/user_account.h"

/* --- listing corrections of evidence records -------------------------------------------------- */

static bool is_record_kind_used_in_suit(const struct voucher_record *r)
{
    static const char *const kinds[] = {"loan.", "identity.check", "image.recognition", "case.scan",
                                        "case.collection"};
    for (size_t i = 0; r != NULL && i < COUNT_OF(kinds); i++)
        if (bytes_starts(r->kind, bytes_str(kinds[i]))) return true;
    return false;
}

/* Returns the display label of the field that the correction `c` changes. Fields of data collected
 * by robots have no label, so their name is returned. */
static struct bytes label_of_corrected_field(const struct voucher_record *c)
{
    return c->corrected_label.n > 0 ? c->corrected_label : c->corrected_name;
}

static struct bytes value_before_correction(const struct loan_facts     *f,
                                            const struct voucher_record *c,
                                            const struct voucher_record *target)
{
    for (const struct voucher_record *r = c; r-- > f->rows.records;)
        if (bytes_eq(r->corrects, c->corrects) && bytes_eq(r->corrected_name, c->corrected_name))
            return voucher_recorded(r, BYTES_LIT("value"));
    return voucher_recorded(target, c->corrected_name);
}

static json_t *correction_author_name(struct db *db, const struct voucher_record *c)
{
    const struct bytes system = voucher_recorded(c, BYTES_LIT("source_system"));
    struct account     by;
    if (account_get(db, voucher_recorded(c, BYTES_LIT("collected_by")), &by) == GZ_OK)
        return json_string(by.person);
    return json_of_bytes(system.n > 0 ? system : c->source);
}

/* Returns a JSON object that describes which detail of a defendant, such as the address, the record
 * `c` corrects. Returns NULL if `c` corrects something else. */
static json_t *corrected_party_fact_json(const struct loan_facts *f, const struct voucher_record *c,
                                         const struct voucher_record *party)
{
    if (!bytes_eq(party->kind, BYTES_LIT("loan.party"))) return NULL;
    const char                                   *kind = party_role_and_type_of(f, party).kind;
    const struct correctable_party_or_suit_field *fact =
        party_fact_find_by_record_field(kind, c->corrected_name);
    const struct bytes name = loan_field_value(f, party, "name");
    if (fact == NULL) return NULL;
    return json_pack("{s:s, s:s, s:o, s:o, s:s}", "topic", fact->history_category, "row",
                     complaint_form_row_for_party_kind(kind), "name",
                     json_sprintf("被告%.*s的%s", (int)name.n, (const char *)name.p, fact->label),
                     "party", json_of_bytes(party_id_or_credit_code(f, party)), "member",
                     fact->suit_field);
}

/* Appends the correction `c` of an evidence record to the correction history, in the same JSON
 * format as a correction of the suit. */
static enum gz_err add_record_correction_to_history(struct db *db, const struct loan_facts *f,
                                                    const struct voucher_record *c, json_t *list)
{
    const struct voucher_record *target = loan_record_by_evidence_number(f, c->corrects);
    const struct bytes           label = label_of_corrected_field(c);
    if (!is_record_kind_used_in_suit(target)) return GZ_OK;
    json_t *entry = JSON_OBJECT_OF(
        PUT("slot", json_sprintf("%.*s %.*s", (int)target->id.n, (const char *)target->id.p,
                                 (int)label.n, (const char *)label.p)),
        PUT("topic", "record"), PUT("row", ""),
        PUT("name",
            json_sprintf("%.*s记录的%.*s", (int)target->kind_label.n,
                         (const char *)target->kind_label.p, (int)label.n, (const char *)label.p)),
        PUT("before", value_before_correction(f, c, target)),
        PUT("after", voucher_recorded(c, BYTES_LIT("value"))),
        PUT("by", correction_author_name(db, c)), PUT("at_ms", c->received_ms),
        PUT("why", voucher_recorded(c, BYTES_LIT("reason"))));
    DEFER(json_unref) json_t *place = corrected_party_fact_json(f, c, target);
    if (place != NULL) (void)json_object_update(entry, place);
    return json_append(list, entry);
}

/* --- building the rows of the correction history ---------------------------------------------- */

static int64_t time_of_correction(const json_t *entry)
{
    return json_member_int(entry, "at_ms");
}

/* Inserts a correction into the history, in order of time. An earlier correction of the same value
 * is merged into it, so that the row shows the original and the latest value. */
static enum gz_err merge_correction_into_history(json_t *list, json_t *entry)
{
    DEFER(json_unref) json_t *own = json_copy(entry);
    const json_t             *other;
    size_t                    at;
    json_array_foreach(list, at, other) {
        if (!json_equal(json_object_get(other, "slot"), json_object_get(own, "slot"))) continue;
        json_object_set(own, "before", json_object_get(other, "before"));
        (void)json_array_remove(list, at);
        break;
    }
    at = json_array_size(list);
    while (at > 0 && time_of_correction(json_array_get(list, at - 1)) > time_of_correction(own))
        at--;
    return json_array_insert(list, at, own) == 0 ? GZ_OK : GZ_MEMORY;
}

static bool is_file_removed_by_correction(const json_t *corrections, const json_t *file)
{
    JSON_EACH(correction, corrections)
        JSON_EACH(step, json_object_get(correction, "steps"))
            if (json_equal(json_object_get(json_object_get(step, "drop"), "id"),
                           json_object_get(file, "id")))
                return true;
    return false;
}

/* Adds a history row for each file that was uploaded with a correction of a guarantee or
 * collateral. The file stays in evidence even if that correction is undone and its own row
 * disappears. */
static enum gz_err add_uploaded_file_history_rows(const json_t *corrections, json_t *correction,
                                                  json_t *list)
{
    const char *topic = json_member_str(correction, "topic");
    if (strcmp(topic, "guarantee") != 0 && strcmp(topic, "security") != 0) return GZ_OK;
    JSON_EACH(step, json_object_get(correction, "steps")) {
        const json_t *file = json_object_get(step, "add");
        if (!json_member_bool(file, "is_added") || is_file_removed_by_correction(corrections, file))
            continue;
        DEFER(json_unref) json_t *shown =
            evidence_display_name(json_member_str(file, "kind"), json_member_str(file, "about"));
        if (shown == NULL) return GZ_MEMORY;
        json_t *entry = JSON_OBJECT_OF(
            PUT("slot", json_member_as_const(file, "id")), PUT("topic", "evidence"), PUT("row", ""),
            PUT("name", json_sprintf("证据：%s", json_string_value(shown))), PUT("before", ""),
            PUT("after", "补充一个文件"), PUT_IF_ANY("by", json_member_as_const(correction, "by")),
            PUT_IF_ANY("why", json_member_as_const(correction, "why")),
            PUT_IF_ANY("at_ms", json_member_as_const(correction, "at_ms")));
        TRY(json_append(list, entry));
    }
    return GZ_OK;
}

static json_t *correction_history_row_json(const json_t *entry)
{
    static const char *const members[] = {"topic", "slot", "row", "name",  "before",
                                          "after", "by",   "why", "party", "member"};
    const struct time        then = {.s = time_of_correction(entry) / 1000};
    char                     at[TIME_TEXT_SIZE];
    json_t                  *row = json_pack("{s:s}", "at", time_encode(then, BEIJING_MINUTES, at));
    for (size_t i = 0; i < COUNT_OF(members); i++)
        (void)json_object_set(row, members[i], json_object_get(entry, members[i]));
    return row;
}

enum gz_err correction_history_list(struct db *db, const struct loan_facts *f,
                                    const json_t *corrections, int64_t since_ms, json_t **rows)
{
    DEFER(json_unref) json_t *all = json_array(), *folded = json_array(), *list = json_array();
    json_t                   *entry;
    size_t                    i;
    for (i = 0; f != NULL && i < f->rows.records_n; i++)
        if (f->rows.records[i].corrected_name.n > 0)
            TRY(add_record_correction_to_history(db, f, &f->rows.records[i], all));
    json_array_foreach(corrections, i, entry) {
        if (json_array_append(all, entry) != 0) return GZ_MEMORY;
        TRY(add_uploaded_file_history_rows(corrections, entry, all));
    }
    json_array_foreach(all, i, entry)
        if (time_of_correction(entry) > since_ms) TRY(merge_correction_into_history(folded, entry));
    json_array_foreach(folded, i, entry) {
        if (json_equal(json_object_get(entry, "before"), json_object_get(entry, "after"))) continue;
        TRY(json_append(list, correction_history_row_json(entry)));
    }
    *rows = json_incref(list);
    return GZ_OK;
}

/* --- listing what the drafter entered while drafting ------------------------------------------ */

/* Adds the JSON fields of `common` that `row` lacks, and appends the row to the correction history
 * `rows`. Takes ownership of `row`. */
static enum gz_err append_history_row_with_defaults(const json_t *common, json_t *row, json_t *rows)
{
    DEFER(json_unref) json_t *entry = row;
    if (json_object_update_missing(entry, (json_t *)(uintptr_t)common) != 0) return GZ_MEMORY;
    return json_append(rows, correction_history_row_json(entry));
}

static bool history_has_row_for_field(const json_t *rows, const char *field_name)
{
    JSON_EACH(row, rows)
        if (strcmp(json_member_str(row, "member"), field_name) == 0) return true;
    return false;
}

enum gz_err correction_history_add_drafters_texts(const json_t *suit, const json_t *drafter_answers,
                                                  const char *by, struct time now, json_t *rows)
{
    static const struct form_field   lines = {.type = TYPED_LINES};
    DEFER(wiped_buf_fini) struct buf text = {0};
    DEFER(json_unref) json_t        *rest = json_deep_copy(drafter_answers);
    DEFER(json_unref) json_t        *common =
        json_pack("{s:s, s:s, s:s, s:I, s:s}", "row", "", "before", "", "by", by, "at_ms",
                  (json_int_t)time_to_ms(now), "why", "来自起草时的填写或诉讼设置");
    for (const struct complaint_custom_section *p = own_parts; p < own_parts + OWN_PARTS; p++) {
        const json_t *own = json_object_get(suit, p->suit_field);
        (void)json_object_del(rest, p->suit_field);
        if (json_array_size(own) == 0 || history_has_row_for_field(rows, p->suit_field)) continue;
        TRY(append_history_row_with_defaults(
            common,
            json_pack("{s:s, s:s, s:o, s:o}", "topic", "own", "row",
                      complaint_custom_section_form_row(p, suit), "name",
                      json_sprintf("“%s”的补充内容", p->name), "after",
                      correction_field_display_text(&lines, own)),
            rows));
    }
    if (json_object_size(rest) == 0) return GZ_OK;
    TRY(json_add_text(rest, &text));
    return append_history_row_with_defaults(common,
                                            json_pack("{s:s, s:s, s:o}", "topic", "record", "name",
                                                      "起草时另行填写的内容", "after",
                                                      json_of_bytes(buf_bytes(&text))),
                                            rows);
}
