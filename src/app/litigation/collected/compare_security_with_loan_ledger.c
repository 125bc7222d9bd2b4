#include <string.h>

#include "app/litigation/collected/data_conflict_report.h"
#include "app/litigation/collected/fill_suit_from_robot_data.h"
#include "host/json_type_conversions.h"

/* The kinds of security: the name that ledgers and suits use, the role of the party who gives it,
 * and the name of its contract. */
static const struct loan_security_type {
    const char *kind, *provider_role, *contract_name;
} securities[] = {
    {"保证", "保证人", "保证合同"}, {"抵押", "抵押人", "抵押合同"}, {"质押", "出质人", "质押合同"}};

static const struct voucher_record *find_party_record_by_role(const struct loan_facts *f,
                                                              const char              *role)
{
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (record_is_current_and_of_kind(f, r, "loan.party") &&
            bytes_eq(loan_field_value(f, r, "role"), bytes_str(role)))
            return r;
    }
    return NULL;
}

/* Returns true if the suit lists collateral of this kind. The suit is searched because the loan's
 * records do not show collateral that the borrower himself provides. */
static bool suit_has_collateral_of_kind(const json_t *suit, const char *kind)
{
    JSON_EACH(asset, json_object_get(suit, "collateral")) {
        const char *own = json_string_value(json_object_get(asset, "kind"));
        if (own != NULL && strcmp(own, kind) == 0) return true;
    }
    return false;
}

static enum gz_err report_security_conflict(const struct loan_security_type *s,
                                            struct bytes recorded_kind, json_t *recorded_source,
                                            const json_t *loan, struct screening_results *out)
{
    DEFER(data_conflict_fini) struct data_conflict c = {.id = SCREENING_CONFLICT_SECURITY,
                                                        .mask = MASK_NONE};
    char                                           remedy[200];
    (void)snprintf(remedy, sizeof remedy, "请对照%s核实%s", s->contract_name,
                   recorded_kind.n > 0            ? "，并更正台账"
                   : strcmp(s->kind, "保证") == 0 ? "，有保证人的追加为被告"
                                                  : "，有担保物的予以补录");
    TRY(data_conflict_add_fact(&c, bytes_str(s->kind)));
    TRY(buf_add_all(&c.message, recorded_kind.n > 0 ? "起诉资料中有" : "台账中有", s->kind,
                    recorded_kind.n > 0 ? "，台账中没有" : "，起诉资料中没有"));
    TRY(data_conflict_add_source_value(&c, recorded_kind, recorded_source));
    TRY(data_conflict_add_source_value(&c, collected_value_by_name(loan, "担保方式"),
                                       origin_of_robot_or_scan_values_json(loan)));
    return data_conflict_add_to_screening(out, &c, remedy);
}

/* Returns true if any defendant is a guarantor. Staff may have added one whom the records lack. */
static bool sues_guarantor(const json_t *suit)
{
    JSON_EACH(d, json_object_get(suit, "defendants"))
        if (strcmp(json_member_str(d, "role"), "guarantor") == 0) return true;
    return false;
}

enum gz_err compare_security_with_loan_ledger(const struct loan_facts *f, const json_t *suit,
                                              const json_t             *collected,
                                              struct screening_results *out)
{
    const json_t *loan =
        collected_first_item_of_type(json_object_get(collected, "cards"), CARD_LOAN);
    const char *ledger_kinds = loan == NULL ? "" : collected_item_get_value(loan, "担保种类");
    if (*ledger_kinds != 0) screening_results_note_compared(out, "担保方式");
    for (size_t i = 0; *ledger_kinds != 0 && i < COUNT_OF(securities); i++) {
        const struct loan_security_type *s = &securities[i];
        const struct voucher_record     *party = find_party_record_by_role(f, s->provider_role);
        const bool is_in_suit_data = party != NULL || suit_has_collateral_of_kind(suit, s->kind);
        if (is_in_suit_data == (strstr(ledger_kinds, s->kind) != NULL) ||
            (!is_in_suit_data && strcmp(s->kind, "保证") == 0 && sues_guarantor(suit)) ||
            (strcmp(s->kind, "保证") == 0 &&
             screening_results_find(out, SCREENING_CONFLICT_GUARANTOR)))
            continue;
        if (party == NULL) party = loan_newest_record_of_kind(f, "loan.contract", 0);
        TRY(report_security_conflict(s, bytes_str(is_in_suit_data ? s->kind : ""),
                                     describe_record_as_source_of_value(f, party), loan, out));
    }
    return GZ_OK;
}
