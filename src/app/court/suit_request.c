#include "app/court/suit_request.h"

#include <stdio.h>

#include "host/json_ref.h"
#include "store/court/call_back.h"

static const struct bytes withdrawal = BYTES_LIT("withdrawal");

/* LAW 民事诉讼法#148: once a suit is registered, a judge rules on its withdrawal. Before, the filer
 * has both at once. */
bool suit_request_waits(const struct filing_row *suit, struct bytes kind)
{
    static const struct bytes kinds[] = {BYTES_LIT("withdrawal"), BYTES_LIT("amendment")};
    for (size_t i = 0; i < COUNT_OF(kinds); i++)
        if (bytes_eq(kind, kinds[i])) return suit->state == COURT_ACCEPTED;
    return false;
}

static enum gz_err enter_ruling(struct db *db, struct filing_row *f, const char *code,
                                const struct docket_entry *ruling, const char *text)
{
    DEFER(json_unref) json_t *status = filing_status_load(f);
    struct docket_entry       e = *ruling;
    if (status == NULL) return GZ_CORRUPT;
    e.by = BY_JUDGE;
    e.code = code;
    e.text = text;
    e.files = json_incref(ruling->files);
    TRY(filing_status_change(f, status, &e));
    TRY(filing_row_set(db, f));
    return call_back_now(db, f, e.at);
}

enum gz_err suit_request_rule(struct db *db, const struct filing_row *request,
                              const struct docket_entry *ruling)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    const bool                               is_granted = request->state == COURT_ACCEPTED;
    char                                     text[FILING_REFERENCE_MAX + 64];
    TRY(filing_row_get_id(db, request->about_id, &suit));
    if (is_granted && bytes_eq(bytes_str(request->kind), withdrawal)) {
        TRY(court_state_move(&suit.state, BY_JUDGE, COURT_WITHDRAWN));
        return enter_ruling(db, &suit, court_state_name(suit.state), ruling, ruling->text);
    }
    (void)snprintf(text, sizeof text, "%s %s", is_granted ? "准许" : "不准许", request->reference);
    return enter_ruling(db, &suit, "notice", ruling, text);
}

enum gz_err suit_withdrawal_grant(struct db *db, const struct filing_row *suit,
                                  const struct docket_entry *ruling)
{
    for (;;) {
        DEFER(filing_row_fini) struct filing_row f = {0};
        const enum gz_err e = filing_row_waiting(db, suit->id, withdrawal, &f);
        if (e == GZ_MISSING) return GZ_OK;
        TRY(e);
        f.state = COURT_ACCEPTED;
        TRY(enter_ruling(db, &f, court_state_name(f.state), ruling, ruling->text));
    }
}

static enum gz_err note_waiting(void *ids, const struct filing_row *f)
{
    const struct bytes id = {(const uint8_t *)&f->id, sizeof f->id};
    return f->state == COURT_RECEIVED ? buf_add(ids, id) : GZ_OK;
}

enum gz_err suit_requests_follow(struct db *db, const struct filing_row *suit,
                                 const struct docket_entry *transfer)
{
    DEFER(buf_fini) struct buf ids = {0};
    TRY(filing_row_about(db, suit->id, note_waiting, &ids));
    for (size_t at = 0; at < ids.n; at += sizeof suit->id) {
        DEFER(filing_row_fini) struct filing_row f = {0};
        int64_t                                  id;
        memcpy(&id, ids.p + at, sizeof id);
        TRY(filing_row_get_id(db, id, &f));
        DEFER(json_unref) json_t *status = filing_status_load(&f);
        if (status == NULL) return GZ_CORRUPT;
        memcpy(f.court, suit->court, sizeof f.court);
        TRY(filing_status_change(&f, status, transfer));
        TRY(filing_row_set(db, &f));
        TRY(call_back_now(db, &f, transfer->at));
    }
    return GZ_OK;
}
