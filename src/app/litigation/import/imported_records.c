#include "app/litigation/import/imported_records.h"

#include <stdio.h>

#include "app/litigation/history/case_identity.h"
#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/confirmed_balance.h"
#include "app/litigation/history/unknown_days.h"
#include "app/litigation/history/entered_suit.h"
#include "app/loan/loan_memo.h"
#include "app/record/make_record.h"
#include "base/beijing.h"
#include "base/heap_cleanup.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "intake/item_builder.h"
#include "intake/kind_file.h"
#include "store/evidence/joined_matter.h"
#include "store/litigation/suit_table.h"

#define TEXT(column) import_row_text(w->c->row, column)
#define HAS(column)  (TEXT(column)[0] != 0)
/* Names and values in turn. An empty value is left out. */
#define FIELDS(...) ((const char *const[]){__VA_ARGS__, NULL})

enum { RECORD_MEMORY = 96 * 1024 };

struct case_writer {
    const struct imported_records *x;
    const struct imported_case    *c;
    char                           reference[SUIT_REFERENCE_MAX + 1], origin[96];
    const char                    *day; /* of the suit's latest step */
    struct buf                     memory;
    struct matter_session          matter;
    struct intake_answer           answer; /* about the latest record */
};

static void case_writer_fini(struct case_writer *w)
{
    wiped_buf_fini(&w->memory);
    matter_session_fini(&w->matter);
}

/* A field that is named twice keeps its first value. */
static enum gz_err give_fields(struct item_builder *b, const char *const *fields)
{
    for (; fields != NULL && fields[0] != NULL; fields += 2) {
        const size_t at = kind_find(b->kind, bytes_str(fields[0]));
        assert(at < b->kind->fields_n);
        if (!b->given[at])
            TRY(item_builder_text(b, at, b->kind->fields[at].label, bytes_str(fields[1])));
    }
    return GZ_OK;
}

static bool has_day_in_place_of_time(const struct item_builder *b)
{
    const size_t day = kind_find(b->kind, BYTES_LIT("occurred_on"));
    return day < b->kind->fields_n && b->given[day];
}

static enum gz_err add_record(struct case_writer *w, const char *kind, const char *const *fields,
                              const char *const *defaults)
{
    DEFER(item_disclosures_fini) struct item_disclosures made = {0};
    const struct imported_records                       *x = w->x;
    struct arena        arena = {.p = w->memory.p, .cap = RECORD_MEMORY};
    struct item_builder builder;
    char                number[ENTRY_ID_SIZE + 1], now[TIME_TEXT_SIZE];
    uuid_v7(x->now, number);
    struct intake_item item = {.source = BYTES_LIT(ENTERED_SOURCE),
                               .is_typed = true,
                               .event_number = bytes_str(number),
                               .matter = bytes_str(TEXT(COL_CONTRACT))};
    item_builder_start(&builder, 0, x->now, &arena);
    builder.kind = catalog_kind(x->bank->catalog, bytes_str(kind));
    TRY(give_fields(&builder, fields));
    TRY(give_fields(&builder, defaults));
    TRY(give_fields(&builder,
                    FIELDS("contract_no", TEXT(COL_CONTRACT), "source_system", IMPORT_SOURCE_SYSTEM,
                           "gen_mechanism", "人工", "collected_by", x->author)));
    if (!has_day_in_place_of_time(&builder))
        TRY(give_fields(&builder,
                        FIELDS("occurred_at", time_encode(x->now, BEIJING_MINUTES, now))));
    item_builder_end(&builder, &item);
    if (item.defects_n > 0 && !w->c->row->is_wrong)
        IMPORTED_CASE_FAULT(w->c, IMPORT_WHOLE_ROW, "%s：%s",
                            pool_copy_string(w->c->sheet->pool, item.defects[0].column),
                            item.defects[0].hint);
    if (x->db == NULL) return GZ_OK;
    if (item.defects_n > 0) return GZ_CONFLICT;
    TRY(record_make_of(x->bank, x->db, &item,
                       &(struct record_help){.made = &made, .matter = &w->matter}, 0, x->now,
                       &w->answer));
    return w->answer.result == INTAKE_ACCEPTED ? GZ_OK : GZ_CONFLICT;
}

/* An event without a day is placed at the step before it, and marked (unknown_days.h). */
static enum gz_err add_event(struct case_writer *w, const char *event, const char *day,
                             const char *const *fields)
{
    DEFER(wiped_buf_fini) struct buf reason = {0};
    char                             at[TIME_TEXT_SIZE];
    const bool                       is_known = day[0] != 0;
    if (is_known) w->day = day;
    (void)snprintf(at, sizeof at, "%s 00:00:00", w->day);
    TRY(buf_add_all(&reason, w->origin, is_known ? "" : "。查明日期后请更正"));
    for (enum case_column i = COL_NUMBERS;
         i <= COL_ENFORCEMENT_NUMBERS && strcmp(event, "filed") == 0; i++)
        POOL_EACH(number, w->c->row->cells[i]) TRY(buf_add_all(&reason, "；", *number));
    if (strcmp(event, "enforcement") == 0 && HAS(COL_ENFORCED))
        TRY(buf_add_all(&reason, "；执行立案日 ", TEXT(COL_ENFORCED)));
    TRY(buf_add_byte(&reason, 0));
    return add_record(w, ENTERED_KIND, fields,
                      FIELDS("event", event, "title", manual_entry_form_of_event(event)->title,
                             "suit", w->reference, "occurred_at", at, "reason",
                             (const char *)reason.p, "right", is_known ? "" : UNKNOWN_DAY_CODE));
}

static enum gz_err add_parties_and_filing(struct case_writer *w)
{
    DEFER(json_unref) json_t        *parties = json_array();
    DEFER(wiped_buf_fini) struct buf keys = {0};
    POOL_EACH(p, w->c->parties) {
        TRY(buf_add_all(&keys, keys.n > 0 ? "、" : "", p->key));
        TRY(json_append(parties,
                        JSON_OBJECT_OF(PUT("role", p->guarantee == NULL ? "borrower" : "guarantor"),
                                       PUT("kind", p->is_firm ? "firm" : "person"),
                                       PUT("name", p->name),
                                       PUT_IF(p->number[0] != 0,
                                              p->is_firm ? "credit_code" : "id_number", p->number),
                                       PUT_IF(p->address[0] != 0, "address", p->address),
                                       PUT_IF(p->guarantee != NULL, "guarantee",
                                              json_pack("{s:s}", "mode", p->guarantee)))));
    }
    TRY(buf_add_byte(&keys, 0));
    DEFER(free_secret_text) char *text = json_dumps(parties, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    TRY(add_record(w, LEDGER_KIND,
                   FIELDS("lender", w->c->lent_by.lender, "sub_branch", w->c->lent_by.sub_branch,
                          "borrower.name", TEXT(COL_BORROWERS), "parties", text),
                   NULL));
    return add_event(w, "filed", TEXT(COL_FILED),
                     FIELDS("court", TEXT(COL_COURT), "parties", (const char *)keys.p));
}

static enum gz_err add_trial(struct case_writer *w)
{
    const struct imported_case *c = w->c;
    if (HAS(COL_ACCEPTED) || c->number[0] != 0 || c->is_decided)
        TRY(add_event(w, "accepted", TEXT(COL_ACCEPTED), FIELDS("case_no", c->number)));
    if (c->is_settlement)
        TRY(add_event(w, "settlement_served", TEXT(COL_DECIDED), FIELDS("party", "bank")));
    else if (HAS(COL_DECIDED) || HAS(COL_PAPER) || c->appeal_number[0] != 0)
        TRY(add_event(w, "decided", TEXT(COL_DECIDED), NULL));
    if (HAS(COL_APPEAL_DECIDED))
        TRY(add_event(w, "appeal_decided", TEXT(COL_APPEAL_DECIDED),
                      FIELDS("result", TEXT(COL_APPEAL_RESULT), "case_no", c->appeal_number)));
    if (c->appeal_number[0] != 0 && !HAS(COL_APPEAL_RESULT))
        return add_event(w, "appeal_accepted", "", NULL);
    if (!c->is_decided) return GZ_OK;
    return add_event(w, "effective", TEXT(COL_EFFECTIVE), FIELDS("until", TEXT(COL_PAY_BY)));
}

static enum gz_err add_enforcement(struct case_writer *w)
{
    const char *number = w->c->enforcement_number;
    if (!w->c->is_enforced) return GZ_OK;
    TRY(add_event(w, "enforcement", TEXT(COL_APPLIED), NULL));
    if (number[0] != 0)
        TRY(add_event(w, "enforcement_numbered", TEXT(COL_ENFORCED), FIELDS("case_no", number)));
    return HAS(COL_END)
               ? add_event(w, "enforcement_ended", TEXT(COL_ENDED), FIELDS("how", TEXT(COL_END)))
               : GZ_OK;
}

static enum gz_err add_freezes(struct case_writer *w)
{
    const struct import_row *row = w->c->row;
    for (size_t i = 0; i < row->cells[COL_ASSETS].n; i++) {
        w->day = w->c->first_day;
        TRY(add_event(w, "preserved", import_row_value(row, COL_FROZEN, i),
                      FIELDS("thing", import_row_value(row, COL_ASSETS, i), "thing_kind",
                             import_row_value(row, COL_ASSET_KINDS, i), "until",
                             import_row_value(row, COL_FROZEN_UNTIL, i))));
    }
    return GZ_OK;
}

static enum gz_err add_balance(struct case_writer *w)
{
    char rate[48] = "", compound[48] = BALANCE_NO_COMPOUND;
    if (!HAS(COL_PRINCIPAL)) return GZ_OK;
    if (w->c->bears_interest) (void)snprintf(rate, sizeof rate, "年利率%s%%", TEXT(COL_RATE));
    if (w->c->bears_compound)
        (void)snprintf(compound, sizeof compound, "年利率%s%%", TEXT(COL_COMPOUND_RATE));
    const char *runs =
        confirmed_balance_interest_labels[w->c->bears_interest ? RESTART_AT_NAMED_RATE
                                                               : RESTART_WITHOUT_INTEREST];
    TRY(add_record(w, JUDGMENT_KIND,
                   FIELDS("day", TEXT(COL_BALANCE_DAY), "principal", TEXT(COL_PRINCIPAL),
                          "interest", TEXT(COL_INTEREST), "penalty", TEXT(COL_PENALTY),
                          "delay_interest", TEXT(COL_DELAY_INTEREST), "fee", TEXT(COL_FEE), "costs",
                          TEXT(COL_COSTS), "runs", runs, "rate_text", rate, "compound_rate",
                          compound, "delay",
                          HAS(COL_DELAY) ? TEXT(COL_DELAY) : confirmed_balance_delay_labels[true]),
                   FIELDS("event", "balance", "title", "余额核定", "suit", w->reference, "reason",
                          "依据本行案件台账")));
    const struct intake_record balance = w->answer.record;
    return add_record(
        w, JUDGMENT_KIND, FIELDS("about", balance.uuid, "collected_by", w->x->reviewer),
        FIELDS("event", "balance_approved", "title", "批准余额核定", "suit", w->reference));
}

/* The sheet's total of recoveries is of the same day as its balance, or else of the import. */
static enum gz_err add_totals_and_write_off(struct case_writer *w)
{
    char        today[DATE_TEXT_SIZE];
    const char *until = HAS(COL_BALANCE_DAY) ? TEXT(COL_BALANCE_DAY)
                                             : date_encode(date_in_beijing(w->x->now), today);
    if (HAS(COL_CLAIMED) || HAS(COL_RECOVERED))
        TRY(add_record(w, TOTALS_KIND,
                       FIELDS("suit", w->reference, "claimed", TEXT(COL_CLAIMED), "recovered",
                              TEXT(COL_RECOVERED), "recovered_until",
                              HAS(COL_RECOVERED) ? until : ""),
                       NULL));
    if (!HAS(COL_WRITTEN_OFF)) return GZ_OK;
    return add_record(w, "loan.status",
                      FIELDS("status", "核销", "occurred_on", TEXT(COL_WRITTEN_OFF)), NULL);
}

static enum gz_err add_memos(const struct case_writer *w, int64_t loan_id)
{
    struct loan_memo memo = {0, w->x->author_id, time_to_ms(w->x->now), "", ""};
    for (enum case_column column = COL_CLAIMED; column < CASE_COLUMNS; column++) {
        const struct import_cell *cell = &w->c->row->cells[column];
        memo.label = import_sheet_label(w->c->sheet, column);
        memo.text = cell->written;
        if (cell->set_aside != NULL || (column == COL_MEMO && HAS(COL_MEMO)))
            TRY(loan_memo_add(w->x->bank, w->x->db, loan_id, &memo));
    }
    POOL_EACH(kept, w->c->row->texts) {
        memo.label = kept->label;
        memo.text = kept->text;
        TRY(loan_memo_add(w->x->bank, w->x->db, loan_id, &memo));
    }
    return GZ_OK;
}

enum gz_err imported_records_add(const struct imported_records *x, const struct imported_case *c)
{
    DEFER(case_writer_fini) struct case_writer writer = {x, c, .day = c->first_day};
    struct case_writer                        *w = &writer;
    (void)snprintf(w->reference, sizeof w->reference, IMPORTED_SUIT_FRONT "%lld-%04u",
                   (long long)x->import_id, c->row->line);
    (void)snprintf(w->origin, sizeof w->origin, "台账导入（第 %lld 批第 %u 行）",
                   (long long)x->import_id, c->row->line);
    TRY(buf_reserve(&w->memory, RECORD_MEMORY));
    TRY(add_parties_and_filing(w));
    TRY(add_trial(w));
    TRY(add_enforcement(w));
    TRY(add_freezes(w));
    TRY(add_balance(w));
    TRY(add_totals_and_write_off(w));
    if (x->db == NULL) return GZ_OK;
    struct entered_suit suit = {.officer_id = c->officer_id,
                                .at_ms = time_to_ms(x->now),
                                .reference = w->reference,
                                .contract_no = TEXT(COL_CONTRACT),
                                .borrower = TEXT(COL_BORROWERS),
                                .court = TEXT(COL_COURT)};
    TRY(matter_session_keep(x->db, &w->matter));
    TRY(joined_matter_loan(x->db, w->matter.matter.id, &suit.loan_id));
    TRY(add_memos(w, suit.loan_id));
    TRY(entered_suit_add(x->bank, x->db, &suit));
    struct case_identity id;
    TRY(case_identity_of_texts(x->bank, suit.court, c->number, c->enforcement_number, &id));
    const struct case_number_row row = {id.number, suit.loan_id, true, suit.at_ms};
    return id.is_known ? case_number_index_add(x->db, &row) : GZ_OK;
}
