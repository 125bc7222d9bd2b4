#include "app/litigation/suit/held_suit.h"

#include <string.h>

#include "app/docket.h"
#include "app/docket_roll.h"
#include "app/litigation/suit/filed_line.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_value.h"
#include "litigation/filing_receipt.h"
#include "store/litigation/kept_status.h"

struct holding {
    const struct bank *bank;
    struct db         *db;
    const struct suit *suit;
    json_t            *held;
};

static json_t *load_json(const struct buf *text)
{
    return text->n == 0 ? NULL : json_loadb((const char *)text->p, text->n, 0, NULL);
}

/* --- the docket ------------------------------------------------------------------------------- */

static int64_t entry_ms(const json_t *entry)
{
    struct time t;
    return time_decode(json_member_bytes(entry, "at"), &t) == GZ_OK ? time_to_ms(t) : INT64_MIN;
}

/* Behind all that the court has entered until then. */
static enum gz_err insert_entry(json_t *docket, json_t *entry)
{
    size_t place = 0;
    while (place < json_array_size(docket) &&
           entry_ms(json_array_get(docket, place)) <= entry_ms(entry))
        place++;
    return json_array_insert(docket, place, entry) == 0 ? GZ_OK : GZ_MEMORY;
}

/* A day that a court has set runs on while its platform has forgotten it. */
static enum gz_err join_kept_status(struct db *db, int64_t filing_id, json_t *status)
{
    DEFER(kept_status_fini) struct kept_status k = {0};
    const enum gz_err                          e = kept_status_get(db, filing_id, &k);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    DEFER(json_unref) json_t *kept = load_json(&k.status);
    json_t                   *docket = json_object_get(status, "docket"), *entry;
    size_t                    i;
    json_array_foreach(json_object_get(kept, "docket"), i, entry)
        if (!docket_has_entry(docket, entry)) TRY(insert_entry(docket, entry));
    return kept == NULL || json_object_update_missing(status, kept) == 0 ? GZ_OK : GZ_MEMORY;
}

/* A court that had lost the filing may have given another receipt: the first proves the day. */
static json_t *first_received_at(const struct filing *f, const json_t *status)
{
    struct filing_receipt r;
    struct note           note;
    const char           *why;
    if (f->receipt.n > 0 && filing_receipt_decode(buf_bytes(&f->receipt), &note, &r, &why) == GZ_OK)
        return json_of_time(r.received_at);
    return json_string(json_member_str(status, "received_at"));
}

static enum gz_err hold_first_status(const struct holding *h, const struct filing *f,
                                     json_t *status)
{
    if (!json_is_array(json_object_get(status, "docket")) &&
        json_object_set_new(status, "docket", json_array()) != 0)
        return GZ_MEMORY;
    TRY(join_kept_status(h->db, f->id, status));
    TRY(docket_drop_struck(status));
    json_t *members =
        json_pack("{s:s, s:o, s:O, s:[]}", "reference", h->suit->reference, "received_at",
                  first_received_at(f, status), "status", status, "rolls");
    return json_object_update_new(h->held, members) == 0 ? GZ_OK : GZ_MEMORY;
}

/* A site gives a supplement a receipt, and enters nothing for its suit. */
static enum gz_err hold_supplement(const struct holding *h, const json_t *status)
{
    if (json_object_get(status, "site") == NULL) return GZ_OK;
    DEFER(json_unref)
    json_t *entry =
        json_pack("{s:s, s:s}", "code", "received", "at", json_member_str(status, "received_at"));
    return insert_entry(json_object_get(json_object_get(h->held, "status"), "docket"), entry);
}

/* --- against whom, and for what --------------------------------------------------------------- */

static json_t *site_participants(const json_t *application)
{
    json_t *list = json_array();
    JSON_EACH(d, json_object_get(application, "被告")) {
        const char *code = json_member_str(d, "被告信用代码");
        json_array_append_new(list,
                              json_pack("{s:s, s:s, s:s}", "role", "defendant", "name",
                                        json_member_str(d, "被告名称"), "id_number",
                                        code[0] != 0 ? code : json_member_str(d, "被告证件号码")));
    }
    return list;
}

static json_t *members_of_items(const json_t *items, const char *member)
{
    json_t *list = json_array();
    JSON_EACH(item, items) json_array_append(list, json_object_get(item, member));
    return list;
}

/* An amendment that restates no sums leaves the costs that the court had. */
static void hold_costs(const struct holding *h, const json_t *sums)
{
    if (json_object_get(sums, "principal") != NULL) json_object_del(h->held, "costs");
    json_member_set(h->held, "costs", json_member_bytes(sums, "costs"));
}

/* A site's form has neither notes nor things: they stand in the papers that were uploaded. */
static enum gz_err hold_site_claims(const struct holding *h, const struct filing *f)
{
    DEFER(suit_fini) struct suit     former = {0};
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct suit               *sent = h->suit;
    if (!hash_eq(sent->content, f->approved)) {
        const enum gz_err e = suit_get_former(h->db, h->suit, &former);
        if (e != GZ_OK && e != GZ_MISSING) return e;
        if (e == GZ_OK) sent = &former;
    }
    TRY(suit_text_open(h->bank, h->db, sent, &text));
    DEFER(json_unref) json_t *suit = load_json(&text);
    json_t                   *claims =
        json_pack("{s:o, s:o}", "notes", members_of_items(json_object_get(suit, "notes"), "no"),
                  "things", members_of_items(json_object_get(suit, "collateral"), "object"));
    hold_costs(h, json_object_get(suit, "result"));
    return json_object_update_new(h->held, claims) == 0 ? GZ_OK : GZ_MEMORY;
}

/* The elements "collateral", "collateral.2" and so on. */
static json_t *claimed_things(json_t *elements)
{
    json_t     *list = json_array(), *value;
    const char *name;
    json_object_foreach(elements, name, value)
        if (strcmp(name, "collateral") == 0 ||
            bytes_starts(bytes_str(name), BYTES_LIT("collateral.")))
            json_array_append(list, value);
    return list;
}

/* Whatever a line gives replaces what the court had. */
static enum gz_err hold_line(const struct holding *h, const struct filing *f, const json_t *status)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(filing_open_line(h->bank, h->db, f, &text));
    DEFER(json_unref) json_t *line = load_json(&text);
    const json_t             *application = json_object_get(line, "application");
    json_t                   *subject = json_object_get(line, "subject"),
           *elements = json_object_get(line, "elements");
    json_t *participants = application != NULL ? site_participants(application)
                                               : json_incref(json_object_get(line, "participants"));
    int     failed = 0;
    if (participants != NULL)
        failed |= json_array_append_new(json_object_get(h->held, "rolls"),
                                        json_pack("{s:s, s:o}", "at",
                                                  json_member_str(status, "received_at"),
                                                  "participants", participants));
    if (json_object_get(h->held, "court") == NULL) {
        const char *now = json_member_str(status, "court"); /* after a transfer another */
        failed |= json_object_set_new(
            h->held, "court", json_string(now[0] != 0 ? now : json_member_str(line, "court")));
    }
    hold_costs(h, elements);
    if (subject != NULL) failed |= json_object_set(h->held, "notes", subject);
    if (elements != NULL)
        failed |= json_object_set_new(h->held, "things", claimed_things(elements));
    if (failed != 0) return GZ_MEMORY;
    return application == NULL ? GZ_OK : hold_site_claims(h, f);
}

/* From its granting on, in the places that the court gives. */
static enum gz_err hold_amendment(const struct holding *h, const struct filing *f)
{
    DEFER(wiped_buf_fini) struct buf             text = {0};
    DEFER(court_status_fini) struct court_status status = {0};
    json_t                                      *rolls = json_object_get(h->held, "rolls");
    TRY(court_status_parse(buf_bytes(&f->status), NULL, &status));
    if (status.course.state != COURT_ACCEPTED || json_array_size(rolls) == 0) return GZ_OK;
    const char *at = json_member_str(status.stored, "received_at");
    JSON_EACH(entry, json_object_get(status.stored, "docket"))
        if (json_member_is(entry, "code", "accepted")) at = json_member_str(entry, "at");
    TRY(filing_open_line(h->bank, h->db, f, &text));
    DEFER(json_unref) json_t *line = load_json(&text);
    const json_t             *amended = json_object_get(line, "participants");
    const json_t             *last = json_array_get(rolls, json_array_size(rolls) - 1);
    hold_costs(h, json_object_get(line, "elements"));
    if (amended == NULL) return GZ_OK;
    json_t *roll = json_pack("{s:s, s:o}", "at", at, "participants",
                             docket_roll_amend(json_object_get(last, "participants"), amended));
    return json_array_append_new(rolls, roll) == 0 ? GZ_OK : GZ_MEMORY;
}

/* --- its filings ------------------------------------------------------------------------------ */

/* The held status is edited, so it is parsed here and not shared with a loaded suit. */
static enum gz_err hold_filing(const struct holding *h, const struct filing *f,
                               enum filing_kind kind)
{
    const bool is_suit = kind == FILING_OF_SUIT;
    const bool is_added = kind == FILING_OF_SUPPLEMENT && json_object_size(h->held) > 0;
    DEFER(json_unref) json_t *status = is_suit || is_added ? load_json(&f->status) : NULL;
    if (kind == FILING_OF_AMENDMENT) return hold_amendment(h, f);
    if (!json_is_object(status)) return GZ_OK;
    TRY(is_suit ? hold_first_status(h, f, status) : hold_supplement(h, status));
    return hold_line(h, f, status);
}

enum gz_err held_suit_read(const struct bank *bank, struct db *db, const struct suit *s,
                           json_t **out)
{
    DEFER(key_gate_leave) struct key_gate       *gate = key_gate_enter(bank->gate);
    DEFER(json_unref) json_t                    *held = json_object();
    struct holding                               h = {bank, db, s, held};
    DEFER(suit_filings_fini) struct suit_filings filings = {0};
    if (held == NULL) return GZ_MEMORY;
    TRY(suit_filings_list(db, s->id, &filings));
    POOL_EACH(f, filings) TRY(hold_filing(&h, &f->row, f->kind));
    if (json_object_size(held) == 0) return GZ_MISSING;
    *out = json_incref(held);
    return GZ_OK;
}

const json_t *held_suit_roll(const json_t *held, const json_t *entry)
{
    const json_t *rolls = json_object_get(held, "rolls");
    size_t        last = 0;
    for (size_t i = 1; i < json_array_size(rolls); i++)
        if (entry_ms(json_array_get(rolls, i)) <= entry_ms(entry)) last = i;
    return json_array_get(rolls, last);
}
