#include "app/court/desk/filing_history.h"

#include "app/court/desk/suit_search_terms.h"
#include "app/court/filing_content.h"
#include "app/court/filer_encryption_key.h"
#include "app/court/filing/clerk_case_corrections.h"
#include "app/court/filing_status.h"
#include "app/docket_decoding.h"
#include "app/docket_text.h"
#include "app/operative_part_json.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/court/court_staff_action_history.h"
#include "store/db/db_bulk.h"

static json_t *find_docket_entry_of_transfer(const json_t *docket, const struct filing_transfer *t)
{
    JSON_EACH(item, docket) {
        const struct docket_entry e = docket_entry_decode(item);
        if (e.code == DOCKET_TRANSFERRED && time_to_ms(e.recorded_at) == t->at_ms) return item;
    }
    return NULL;
}

/* Returns the court's name, or its code if the current rules do not list it. */
static json_t *court_name_json(const struct court_staff_context *d, struct bytes code)
{
    struct filing_rules_court row = {.name = code};
    (void)filing_rules_find_court(court_rules_in_force_on(d->court->rules, date_in_beijing(d->now)),
                                  code, &row);
    return json_stringn((const char *)row.name.p, row.name.n);
}

static enum gz_err add_acting_staff_name(const struct court_staff_context *d,
                                         const struct filing_row *f, int64_t at_ms, json_t *to)
{
    DEFER(buf_fini) struct buf person = {0};
    const enum gz_err          e =
        court_action_find_actor_name(d->db, bytes_str(f->reference), at_ms, &person);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return json_put(to, "person", json_stringn((const char *)person.p, person.n));
}

/* --- adding labels and staff details to a filing's docket ------------------------------------- */

/* Returns the files without the machine-readable ones: the form data of a defendant's submission,
 * and the JSON of an operative part. */
static json_t *human_readable_files_json(const json_t *files)
{
    json_t *list = json_array();
    JSON_EACH(file, files)
        if (!json_member_is(file, "slot", "party_content") &&
            !json_member_is(file, "slot", OPERATIVE_SLOT))
            (void)json_array_append(list, file);
    return list;
}

json_t *filing_history_labelled_docket(const struct court_status *status, const json_t *policy,
                                       const json_t *parties_json)
{
    const struct docket *d = &status->progress.docket;
    json_t              *list = json_array();
    for (const struct docket_entry *e = d->stored_entries;
         e < d->stored_entries + d->stored_entries_n; e++) {
        json_t     *copy = json_copy(docket_entry_stored_json(status->stored, e));
        const char *label = e->index > 0 && e->code == DOCKET_RECEIVED
                                ? docket_code_label(DOCKET_SUPPLEMENTED)
                                : docket_entry_label(json_object_get(policy, "labels"), e);
        (void)json_object_set_new(copy, "label", json_string(label[0] == 0 ? e->code_name : label));
        (void)json_object_set_new(copy, "text",
                                  docket_entry_details(status->stored, e, parties_json));
        const json_t *files = json_object_get(copy, "files");
        if (files != NULL)
            (void)json_object_set_new(copy, "files", human_readable_files_json(files));
        if (e->is_struck) (void)json_object_set_new(copy, "is_struck", json_true());
        (void)json_array_append_new(list, copy);
    }
    return list;
}

struct docket_staff_details_builder {
    const struct court_staff_context *desk;
    const struct filing_row          *filing;
    json_t                           *docket;
};

/* Changes nothing if its query fails, so it also serves as db_read_many's dry run. */
static enum gz_err add_staff_name_to_docket_entry(void *ctx, size_t i)
{
    const struct docket_staff_details_builder *trail = ctx;
    json_t                                    *entry = json_array_get(trail->docket, i);
    const struct docket_entry                  e = docket_entry_decode(entry);
    if (e.actor != BY_CLERK && e.actor != BY_JUDGE) return GZ_OK;
    return add_acting_staff_name(trail->desk, trail->filing, time_to_ms(e.recorded_at), entry);
}

static enum gz_err add_court_names_to_transfer_entry(void *ctx, const struct filing_transfer *t)
{
    const struct docket_staff_details_builder *trail = ctx;
    json_t *entry = find_docket_entry_of_transfer(trail->docket, t);
    if (entry == NULL) return GZ_OK;
    json_t *courts = json_pack("{s:o, s:o}", "from", court_name_json(trail->desk, t->from_court),
                               "to", court_name_json(trail->desk, t->to_court));
    return json_object_update_new(entry, courts) == 0 ? GZ_OK : GZ_MEMORY;
}

static json_t *corrected_values_json(const json_t *corrections, int64_t at_ms)
{
    JSON_EACH(one, corrections)
        if (json_member_int(one, "at_ms") == at_ms)
            return json_incref(json_object_get(one, "changes"));
    return json_array();
}

enum gz_err filing_history_add_staff_details(const struct court_staff_context *d,
                                             const struct filing_row *f, json_t *docket)
{
    DEFER(json_unref) json_t           *corrections = NULL;
    struct docket_staff_details_builder trail = {d, f, docket};
    TRY(case_corrections_list(d, f, &corrections));
    TRY(db_read_many(d->db, json_array_size(docket), add_staff_name_to_docket_entry,
                     add_staff_name_to_docket_entry, &trail));
    JSON_EACH(entry, docket) {
        const struct docket_entry e = docket_entry_decode(entry);
        if (e.code == DOCKET_CORRECTED && e.result == RESULT_DATA &&
            json_object_set_new(entry, "changes",
                                corrected_values_json(corrections, time_to_ms(e.recorded_at))) != 0)
            return GZ_MEMORY;
    }
    return filing_transfer_list(d->db, f->id, add_court_names_to_transfer_entry, &trail);
}

/* --- listing the filings transferred to other courts ------------------------------------------ */

struct outgoing_transfer_search {
    const struct court_staff_context *desk;
    const char                       *search_text;
    size_t                            rows_max;
    json_t                           *list;
};

/* Checks whether a filing that was transferred to another court matches the search, and returns its
 * defendants' names. Only the original filing is read, because this court may not see later
 * changes. */
static enum gz_err match_transferred_filing_to_search(const struct outgoing_transfer_search *s,
                                                      const struct filing_row               *f,
                                                      json_t **defendant_names, bool *matches)
{
    DEFER(filing_content_fini) struct filing_content line = {0};
    DEFER(wiped_buf_fini) struct buf                 terms = {0}, folded = {0};
    TRY(filing_content_read(s->desk, f, &line));
    TRY(suit_search_write_terms(f, line.stored, NULL, &terms));
    TRY(suit_search_normalise(bytes_str(s->search_text), &folded));
    *matches = s->search_text[0] == 0 || suit_search_matches(buf_bytes(&terms), buf_bytes(&folded));
    *defendant_names = filing_content_party_names(&line, CASE_DEFENDANT);
    return GZ_OK;
}

static enum gz_err add_transfer_to_list(void *ctx, const struct filing_transfer *t)
{
    const struct outgoing_transfer_search     *s = ctx;
    DEFER(filing_row_fini) struct filing_row   f = {0};
    DEFER(court_filer_fini) struct court_filer filer = {0};
    DEFER(json_unref) json_t                  *names = NULL;
    bool                                       is_sought = false;
    if (json_array_size(s->list) >= s->rows_max) return GZ_OK;
    TRY(filing_row_get_by_id(s->desk->db, t->filed_id, &f));
    TRY(match_transferred_filing_to_search(s, &f, &names, &is_sought));
    if (!is_sought) return GZ_OK;
    TRY(court_filer_load_by_id(s->desk->court, s->desk->db, f.filer_id, &filer));
    DEFER(json_unref) json_t *status = filing_status_load(&f);
    const json_t *entry = find_docket_entry_of_transfer(json_object_get(status, "docket"), t);
    json_t       *row =
        json_pack("{s:s, s:s, s:O, s:o, s:O, s:O*}", "organisation", filer.name, "reference",
                  f.reference, "defendants", names, "to", court_name_json(s->desk, t->to_court),
                  "at", json_object_get(entry, "at"), "text", json_object_get(entry, "text"));
    if (json_array_append_new(s->list, row) != 0) return GZ_CORRUPT;
    return add_acting_staff_name(s->desk, &f, t->at_ms, row);
}

enum gz_err filing_history_list_outgoing_transfers(const struct court_staff_context *d,
                                                   const char *search_text, size_t rows_max,
                                                   json_t **out)
{
    DEFER(json_unref) json_t       *list = json_array();
    struct outgoing_transfer_search s = {d, search_text, rows_max, list};
    TRY(filing_transfer_list_from_court(d->db, permission_requester_unit(&d->permit),
                                        add_transfer_to_list, &s));
    *out = json_incref(list);
    return GZ_OK;
}
