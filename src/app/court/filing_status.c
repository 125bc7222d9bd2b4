#include "app/court/filing_status.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/beijing.h"
#include "base/text.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/court/court_staff_action_history.h"
#include "litigation/remand_for_retrial.h"

#define QUIET_SINCE "quiet_since"

static json_t *hash_to_hex_json(const struct hash *h)
{
    char hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(h->b), hex);
    return json_string(hex);
}

json_t *filing_document_json(const char *slot, const char *name, const struct hash *sm3)
{
    return json_pack("{s:s, s:s, s:o}", "slot", slot, "name", name, "sm3", hash_to_hex_json(sm3));
}

json_t *filing_status_new(const struct filing_row *f, struct bytes receipt, json_t *evidence)
{
    const struct time received = {f->received_ms / 1000,
                                  (int32_t)(f->received_ms % 1000) * 1000000};
    return JSON_OBJECT_OF(PUT("reference", f->reference), PUT("kind", f->kind),
                          PUT("court", f->court), PUT("sm3", hash_to_hex_json(&f->sm3)),
                          PUT("received_at", received), PUT("receipt", receipt),
                          PUT("evidence", evidence), PUT("docket", json_array()));
}

json_t *filing_status_load(const struct filing_row *f)
{
    return json_parse(buf_bytes(&f->status));
}

enum gz_err filing_status_decode_case_progress(const json_t *status, const json_t *parties_json,
                                               struct court_case_progress *out)
{
    TRY(court_progress_decode(status, parties_json, out));
    if (out->state != 0) return GZ_OK;
    court_progress_fini(out);
    return GZ_CORRUPT;
}

json_t *docket_entry_json(const struct docket_entry_draft *e)
{
    char    at[TIME_TEXT_SIZE];
    json_t *entry =
        json_pack("{s:s, s:s, s:s, s:s*, s:s*, s:O*}", "at",
                  time_encode(e->at, BEIJING_MINUTES, at), "by", court_actor_name(e->by), "code",
                  e->code, "when", e->when, "text", e->text, "files", e->files);
    if (e->extra_fields != NULL)
        (void)json_object_update_missing(entry, (json_t *)(uintptr_t)e->extra_fields);
    return entry;
}

/* Sets the members of the status that follow from appeals: the number of a retrial, and the mark by
 * which the database finds a suit that no longer bars a new one. */
static enum gz_err apply_appeals_to_status(json_t *status)
{
    DEFER(docket_fini) struct docket d = {0};
    const char                      *number = "";
    TRY(docket_decode(status, &d));
    const bool was_remanded = remand_find_newest_in_docket(&d).remand_entry != NULL;
    for (const struct docket_entry *e = d.stored_entries; e < d.stored_entries + d.stored_entries_n;
         e++) {
        if (number[0] == 0) number = e->former_number;
        if (e->former_number[0] != 0 && !e->is_struck && was_remanded) number = e->case_number;
    }
    json_member_set(status, "case_number", bytes_str(number));
    (void)json_object_del(status, "dismissed_on_appeal");
    return case_decisions_read(&d).result == RESULT_SUIT_DISMISSED
               ? json_put(status, "dismissed_on_appeal", json_true())
               : GZ_OK;
}

/* Appends the entry to the filing's docket. If the entry decides the claim, the flag
 * "takes_operative" is set too, which asks a judge to confirm what the decision orders. Decisions
 * entered by older releases lack the flag, so no judge is asked about them. */
static enum gz_err append_docket_entry(json_t *status, const struct docket_entry_draft *e)
{
    json_t                   *entry = docket_entry_json(e);
    const struct docket_entry added = docket_entry_decode(entry);
    json_decref(e->files);
    TRY(json_append(json_object_get(status, "docket"), entry));
    if (added.former_number[0] != 0 || added.paper_says != RESULT_ABSENT ||
        docket_entry_has_code(&added, DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(STRUCK)))
        TRY(apply_appeals_to_status(status));
    return docket_entry_decides_claim(&added) ? json_put(status, "takes_operative", json_true())
                                              : GZ_OK;
}

/* Copies fields of the filing's database row into its status JSON, and removes status fields that
 * do not apply in its current state. */
static int copy_row_fields_to_status(const struct filing_row *f, json_t *status)
{
    int failed = json_object_set_new(status, "version", json_integer((json_int_t)f->version));
    failed |= json_object_set_new(status, "state", json_string(court_filing_state_name(f->state)));
    failed |= json_object_set_new(status, "court", json_string(f->court));
    if (f->review_deadline_day > 0)
        failed |= json_object_set_new(status, "accept_by",
                                      json_of_date(date_of_days(f->review_deadline_day)));
    else (void)json_object_del(status, "accept_by");
    if (f->state != COURT_SUPPLEMENT_DUE) (void)json_object_del(status, "supplement");
    return failed;
}

/* Derives the filing's new version from the clock. After a restore from an older backup, filers may
 * hold higher versions than the database. A clock-based version still exceeds theirs, even if
 * nobody noticed the restore. */
static void advance_filing_version(struct filing_row *f, struct time at)
{
    const uint64_t second = (uint64_t)at.s, ms = (uint64_t)time_to_ms(at);
    f->version = f->version < second ? second : f->version + 1;
    if (f->change_number < ms) f->change_number = ms;
}

static enum gz_err add_docket_entry_and_serialise_status(struct filing_row *f, json_t *status,
                                                         const struct docket_entry_draft *e)
{
    if (e->code != NULL) TRY(append_docket_entry(status, e));
    advance_filing_version(f, e->at);
    if (f->state != COURT_RECEIVED) f->review_deadline_day = 0;
    if (copy_row_fields_to_status(f, status) != 0) return GZ_MEMORY;
    char *text = json_dumps(status, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    f->status.n = 0;
    const enum gz_err added = buf_add_str(&f->status, text);
    free(text);
    return added;
}

enum gz_err filing_status_apply_change(struct filing_row *f, json_t *status,
                                       const struct docket_entry_draft *e)
{
    (void)json_object_del(status, QUIET_SINCE);
    return add_docket_entry_and_serialise_status(f, status, e);
}

enum gz_err filing_status_apply_minor_change(struct filing_row *f, json_t *status,
                                             const struct docket_entry_draft *e)
{
    if (json_object_get(status, QUIET_SINCE) == NULL)
        TRY(json_put(status, QUIET_SINCE, json_integer((json_int_t)f->version)));
    return add_docket_entry_and_serialise_status(f, status, e);
}

bool filing_has_no_major_change_since(const struct filing_row *f, uint64_t version)
{
    if (version >= f->version) return version == f->version;
    DEFER(json_unref) json_t *status = filing_status_load(f);
    const uint64_t            since = (uint64_t)json_member_int(status, QUIET_SINCE);
    return since != 0 && since <= version;
}

enum gz_err filing_transfer_to_court(struct db *db, struct filing_row *f, struct bytes court,
                                     struct time at)
{
    const struct filing_transfer t = {f->id, time_to_ms(at), bytes_str(f->court), court};
    TRY(filing_transfer_add(db, &t));
    (void)snprintf(f->court, sizeof f->court, "%.*s", (int)court.n, (const char *)court.p);
    return GZ_OK;
}
