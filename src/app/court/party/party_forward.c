#include "app/court/party/party_forward.h"

#include <stdio.h>

#include "app/court/answer/defence.h"
#include "app/court/docket_double.h"
#include "app/court/party/party_file.h"
#include "app/court/party/party_kept.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "litigation/case/answer_extension.h"
#include "store/court/call_back.h"
#include "store/court/party_rows.h"

enum { FILE_NAME_SIZE = 96 };

static enum gz_err add_docket_entry(struct party_case *c, const struct docket_draft *entry)
{
    TRY(filing_status_change(&c->suit, c->open.status, entry));
    TRY(filing_row_set(c->desk.db, &c->suit));
    return call_back_now(c->desk.db, &c->suit, c->desk.now);
}

static enum gz_err give_file(const struct party_case *c, struct bytes content, const char *slot,
                             const char *name, json_t *files)
{
    DEFER(json_unref) json_t *one = NULL;
    TRY(court_paper_give(c->desk.court, c->desk.db, &c->suit, content, slot, name, &one));
    return json_array_extend(files, one) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err give_certificate(const struct party_case *c, int64_t paper,
                                    struct bytes certificate, json_t *files)
{
    char name[FILE_NAME_SIZE];
    (void)snprintf(name, sizeof name, "被告证据%lld.gzcert", (long long)paper);
    return give_file(c, certificate, "party_certificate", name, files);
}

static enum gz_err give_kept_certificate(const struct party_case      *c,
                                         const struct submitted_paper *p, json_t *files)
{
    DEFER(kept_exhibit_fini) struct kept_exhibit k = {0};
    char                                         name[FILE_NAME_SIZE];
    TRY(kept_exhibit_read(&c->desk, p->kept_id, &k));
    (void)snprintf(name, sizeof name, "被告证据%lld留存证书.gzcert", (long long)p->step.number);
    return give_file(c, buf_bytes(&k.certificate.wire), "party_kept", name, files);
}

/* Forwarding has a deadline, so it does not wait for a certificate. */
static enum gz_err give_files(const struct party_case *c, int place,
                              const struct submitted_paper *p, json_t *files)
{
    DEFER(wiped_buf_fini) struct buf file = {0}, content = {0}, certificate = {0}, why = {0};
    const bool                       is_evidence = p->step.kind == PARTY_PAPER_EVIDENCE;
    const char                      *extension = party_file_extension(p->file.media_type);
    const long long                  number = p->step.number;
    char                             name[FILE_NAME_SIZE];
    if (is_evidence) (void)snprintf(name, sizeof name, "被告证据%lld.%s", number, extension);
    else
        (void)snprintf(name, sizeof name, "%s.%s", party_paper_kind_label(p->step.kind), extension);
    TRY(party_file_read(&c->desk, p, &file));
    TRY(give_file(c, buf_bytes(&file), "party_paper", name, files));
    TRY(json_add_text(p->content.json, &content));
    TRY(give_file(c, buf_bytes(&content), "party_content", "content.json", files));
    if (!is_evidence) return GZ_OK;
    if (p->kept_id != 0) TRY(give_kept_certificate(c, p, files));
    const enum gz_err e = party_certificate_read(&c->desk, p->exhibit_id, &certificate, &why);
    if (e == GZ_OK) return give_certificate(c, number, buf_bytes(&certificate), files);
    if (e != GZ_CONFLICT) return e;
    struct certificate_due due = {.party = {c->suit.id, place}, .paper = number};
    memcpy(due.record, p->exhibit_id, sizeof due.record);
    return certificate_due_add(c->desk.db, &due);
}

/* The rows that an answer contests, or that evidence concerns. */
static enum gz_err list_rows(const struct paper_content *says, json_t *rows)
{
    DEFER(defence_fini) struct defence answer = {0};
    int                                failed = 0;
    if (says->answer != NULL) TRY(defence_decode(says->answer, &answer));
    for (size_t i = 0; i < DEFENCE_ROWS; i++)
        if (answer.rows[i].stance == DEFENCE_OBJECTS)
            failed |= json_array_append_new(rows, json_string(defence_rows[i].key));
    for (size_t i = 0; i < json_array_size(says->rows); i++)
        failed |= json_array_append(rows, json_array_get(says->rows, i));
    return failed == 0 ? GZ_OK : GZ_MEMORY;
}

/* Writes a C string of fixed words, or nothing. */
static enum gz_err write_summary(const struct submitted_paper *p, struct buf *out)
{
    if (p->step.kind == PARTY_PAPER_REQUEST)
        TRY(buf_add_str(out, party_request_label(p->content.what)));
    for (enum dispute_point point = DISPUTE_TRUE; point <= DISPUTE_RELEVANT; point++)
        if ((p->content.points & STEP_BIT(point)) != 0)
            TRY(buf_add_all(out, out->n == 0 ? "对" : "、", dispute_point_label(point)));
    if (p->content.points != 0) TRY(buf_add_str(out, "有异议"));
    return out->n == 0 ? GZ_OK : buf_add_byte(out, 0);
}

enum gz_err party_forward(struct party_case *c, int place, const struct submitted_paper *p)
{
    static const enum docket_code codes[] = {[PARTY_PAPER_ANSWER] = DOCKET_DEFENCE,
                                             [PARTY_PAPER_CHALLENGE] =
                                                 DOCKET_JURISDICTION_OBJECTION,
                                             [PARTY_PAPER_DISPUTE] = DOCKET_OBJECTION,
                                             [PARTY_PAPER_EVIDENCE] = DOCKET_PARTY_EVIDENCE,
                                             [PARTY_PAPER_OFFER] = DOCKET_SETTLEMENT_OFFER,
                                             [PARTY_PAPER_REQUEST] = DOCKET_PARTY_REQUEST};
    DEFER(json_unref) json_t     *files = json_array(), *rows = json_array(), *more = NULL;
    DEFER(buf_fini) struct buf    summary = {0};
    char                          when[TIME_TEXT_SIZE];
    TRY(give_files(c, place, p, files));
    TRY(list_rows(&p->content, rows));
    TRY(write_summary(p, &summary));
    more = json_pack("{s:i, s:I, s:o, s:o*, s:O*, s:o*, s:b}", "party", place, "paper",
                     (json_int_t)p->step.number, "came_on", open_case_day(p->step.came_on), "late",
                     p->step.is_late ? json_true() : NULL, "rows",
                     json_array_size(rows) > 0 ? rows : NULL, "items",
                     p->content.item == 0 ? NULL : json_pack("[I]", (json_int_t)p->content.item),
                     DOCKET_ENTERED, true);
    if (more == NULL) return GZ_MEMORY;
    const struct docket_draft entry = {.by = BY_CLERK,
                                       .code = docket_code_name(codes[p->step.kind]),
                                       .at = c->desk.now,
                                       .when = time_encode(c->desk.now, BEIJING_MINUTES, when),
                                       .text = (const char *)summary.p,
                                       .files = json_incref(files),
                                       .more = more};
    return add_docket_entry(c, &entry);
}

/* GZ_CONFLICT: the record is not on the chain yet. */
static enum gz_err send_certificate(const struct court_desk *d, const struct certificate_due *due)
{
    DEFER(party_case_fini) struct party_case c = {0};
    DEFER(buf_fini) struct buf               certificate = {0}, why = {0};
    DEFER(json_unref) json_t                *files = json_array(), *more = NULL;
    TRY(party_certificate_read(d, due->record, &certificate, &why));
    more = json_pack("{s:i, s:I}", "party", due->party.place, "paper", (json_int_t)due->paper);
    if (more == NULL) return GZ_MEMORY;
    DB_BEGIN(d->db);
    TRY(party_case_open(&c, d, due->party.filed_id));
    TRY(give_certificate(&c, due->paper, buf_bytes(&certificate), files));
    const struct docket_draft entry = {.by = BY_PLATFORM,
                                       .code = docket_code_name(DOCKET_PARTY_EVIDENCE),
                                       .at = clock_now(),
                                       .text = "补送存证证书",
                                       .files = json_incref(files),
                                       .more = more};
    TRY(add_docket_entry(&c, &entry));
    TRY(certificate_due_end(d->db, due));
    return db_commit(d->db);
}

enum gz_err party_certificates_send(const struct court *court, struct db *db)
{
    struct certificate_due due = {0};
    enum gz_err            failure = GZ_OK;
    for (enum gz_err e; (e = certificate_due_next(db, &due)) != GZ_MISSING;) {
        TRY(e);
        e = send_certificate(&(struct court_desk){court, db, .now = clock_now()}, &due);
        if (e == GZ_OK) court->changed(court->ctx);
        else if (e != GZ_CONFLICT) failure = e;
    }
    return failure;
}

enum gz_err party_enter_extension(struct party_case *c, int place, struct date until)
{
    DEFER(json_unref)
    json_t *more = json_pack("{s:i, s:s, s:o, s:b}", "party", place, "result", ANSWER_EXTENDED,
                             "until", open_case_day(until), DOCKET_ENTERED, true);
    if (more == NULL) return GZ_MEMORY;
    return add_docket_entry(c, &(struct docket_draft){.by = BY_JUDGE,
                                                      .code = docket_code_name(DOCKET_NOTICE),
                                                      .at = c->desk.now,
                                                      .text = "延长答辩期",
                                                      .more = more});
}
