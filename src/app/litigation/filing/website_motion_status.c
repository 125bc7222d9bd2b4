#include "app/litigation/filing/website_motion_status.h"

#include <stdio.h>

#include "app/docket_decoding.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/suit_table.h"

/* Maps each result that a court's website can show for a motion to the filing state that the
 * courts' API would report. The robot has already converted each website's own wording to these
 * standard texts (flows/words.yaml). */
static const struct website_motion_outcome {
    /* The result as the website words it, the corresponding state of the filing, and the text to
     * add to the suit's docket (NULL for none). */
    const char *site_text, *court_state, *docket_text;
} rulings[] = {
    {"待处理", "received", NULL},
    {"已入卷", "accepted", NULL},
    {"已准许", "accepted", "准许"},
    {"不予准许", "refused", "不准许"},
};

bool website_filing_is_motion(const struct filing *f)
{
    return !filing_is_suit_or_supplement(f);
}

/* --- loading the suit that a motion belongs to ------------------------------------------------ */

struct suit_filed_on_website {
    struct filing             filing;
    struct website_filing_row website_row;
    json_t                   *status;
};
static void suit_filed_on_website_fini(struct suit_filed_on_website *s)
{
    filing_fini(&s->filing);
    json_decref(s->status);
}

static enum gz_err read_suit_of_motion(struct db *db, const struct filing *motion,
                                       struct suit_filed_on_website *out)
{
    DEFER(suit_fini) struct suit suit = {0};
    TRY(suit_get_by_id(db, motion->suit_id, &suit));
    TRY(filing_get(db, bytes_str(suit.reference), &out->filing));
    TRY(website_filing_get(db, out->filing.id, &out->website_row));
    out->status = json_parse(buf_bytes(&out->filing.status));
    return out->status == NULL ? GZ_CORRUPT : GZ_OK;
}

enum gz_err website_motion_load_suit_filing(struct db *db, const struct filing *motion,
                                            struct website_filing_row *out)
{
    DEFER(suit_filed_on_website_fini) struct suit_filed_on_website suit = {0};
    TRY(read_suit_of_motion(db, motion, &suit));
    *out = suit.website_row;
    return GZ_OK;
}

enum gz_err website_motion_mark_received(struct db *db, const struct filing *motion,
                                         struct time now)
{
    DEFER(suit_filed_on_website_fini) struct suit_filed_on_website suit = {0};
    TRY(read_suit_of_motion(db, motion, &suit));
    TRY(website_status_add_docket_entry(suit.status, "filer", motion->kind, motion->reference,
                                        now));
    return website_filing_status_store(db, &suit.filing, suit.status);
}

/* --- applying the court's ruling on a motion -------------------------------------------------- */

/* Strikes out the docket entry of a refused appeal or application for enforcement, because a
 * refused one does not count as meeting its deadline. */
static enum gz_err strike_motion_from_docket(json_t *status, const struct filing *f,
                                             struct time now)
{
    json_t *docket = json_object_get(status, "docket");
    if (strcmp(f->kind, "appeal") != 0 && strcmp(f->kind, "enforcement") != 0) return GZ_OK;
    JSON_EACH(entry, docket) {
        if (!json_member_is(entry, "code", f->kind) || !json_member_is(entry, "text", f->reference))
            continue;
        TRY(website_status_add_docket_entry(status, "judge", "struck", f->reference, now));
        json_t *strike = json_array_get(docket, json_array_size(docket) - 1);
        return json_object_update_new(strike, docket_fields_to_cancel_entry(entry)) == 0
                   ? GZ_OK
                   : GZ_MEMORY;
    }
    return GZ_OK;
}

static enum gz_err mark_website_suit_withdrawn(struct db *db, struct suit_filed_on_website *suit,
                                               struct time now)
{
    /* Staff may have entered the withdrawal already. */
    if (json_member_is(suit->status, "state", "withdrawn")) return GZ_OK;
    suit->website_row.next_poll_ms = 0;
    TRY(website_filing_put(db, &suit->website_row));
    TRY(json_put(suit->status, "state", json_string("withdrawn")));
    return website_status_add_docket_entry(suit->status, "judge", "withdrawn", "", now);
}

static enum gz_err apply_motion_outcome_to_suit(struct db *db, const struct filing *f,
                                                const struct website_motion_outcome *r,
                                                struct time                          now)
{
    DEFER(suit_filed_on_website_fini) struct suit_filed_on_website suit = {0};
    const bool is_granted = strcmp(r->court_state, "accepted") == 0;
    char       text[sizeof f->reference + 16];
    TRY(read_suit_of_motion(db, f, &suit));
    (void)snprintf(text, sizeof text, "%s %s", r->docket_text, f->reference);
    if (is_granted && strcmp(f->kind, "withdrawal") == 0)
        TRY(mark_website_suit_withdrawn(db, &suit, now));
    else TRY(website_status_add_docket_entry(suit.status, "judge", "notice", text, now));
    if (!is_granted) TRY(strike_motion_from_docket(suit.status, f, now));
    return website_filing_status_store(db, &suit.filing, suit.status);
}

static const struct website_motion_outcome *find_motion_outcome(const json_t *motion_status,
                                                                const json_t *listed_motions)
{
    const char *serial = json_member_str(json_object_get(motion_status, "site"), "serial");
    JSON_EACH(row, listed_motions)
        for (size_t k = 0; k < COUNT_OF(rulings) && json_member_is(row, "申请流水号", serial); k++)
            if (json_member_is(row, "申请结果", rulings[k].site_text)) return &rulings[k];
    return NULL;
}

enum gz_err website_motion_apply_court_ruling(struct db *db, struct filing *motion,
                                              struct website_filing_row *s,
                                              const json_t *listed_motions, struct time now)
{
    DEFER(json_unref) json_t *status = website_filing_status_json(motion, s, now);
    if (status == NULL) return GZ_CORRUPT;
    const struct website_motion_outcome *r = find_motion_outcome(status, listed_motions);
    if (r == NULL) return GZ_MISSING;
    if (strcmp(r->court_state, "received") != 0) s->next_poll_ms = 0;
    if (!json_member_is(status, "state", "received") || s->next_poll_ms != 0) return GZ_OK;
    TRY(json_put(status, "state", json_string(r->court_state)));
    TRY(website_status_add_docket_entry(status, "judge", r->court_state, r->site_text, now));
    TRY(website_filing_status_store(db, motion, status));
    return r->docket_text == NULL ? GZ_OK : apply_motion_outcome_to_suit(db, motion, r, now);
}
