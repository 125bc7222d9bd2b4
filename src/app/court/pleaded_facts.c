#include "app/court/pleaded_facts.h"

#include "app/court/filing_content.h"
#include "app/loan/books_claim.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/award_elements.h"

static int64_t reconcile_with_prose(enum award_element e, const char *element, int64_t in_prose)
{
    if (element[0] == 0) return in_prose;
    const int64_t value = award_elements_decode(e, bytes_str(element));
    return in_prose == PLEADED_UNREAD || in_prose == value ? value : PLEADED_UNREAD;
}

static const char *guarantee_element(const struct filed_suit_defendant_view *s,
                                     enum award_element                      e)
{
    return filed_suit_guarantee_field(s, award_elements_name(e));
}

struct pleaded_limit pleaded_facts_limit(const struct filed_suit_defendant_view *guarantor)
{
    const struct pleaded_limit unread = {.amount_fen = PLEADED_UNREAD};
    const struct pleaded_limit prose =
        complaint_prose_limit(filed_suit_guarantee_field(guarantor, "guarantee_content"));
    const char *whole = guarantee_element(guarantor, AWARD_ELEMENT_LIMIT);
    const char *principal = guarantee_element(guarantor, AWARD_ELEMENT_PRINCIPAL_LIMIT);
    if (whole[0] != 0 && principal[0] != 0) return unread;
    if (whole[0] == 0 && principal[0] == 0) {
        DEFER(json_unref) json_t *label = filed_suit_defendant_label(guarantor);
        const char               *name = json_string_value(label);
        if (prose.amount_fen != 0) return prose;
        return name == NULL ||
                       complaint_prose_mentions_limit(
                           filed_suit_element(guarantor, "security_claim"), name) ||
                       complaint_prose_mentions_limit(filed_suit_element(guarantor, "claims_text"),
                                                      name)
                   ? unread
                   : prose;
    }
    const struct pleaded_limit sent = {
        award_elements_decode(AWARD_ELEMENT_LIMIT, bytes_str(whole[0] != 0 ? whole : principal)),
        principal[0] != 0};
    /* A 最高额保证合同 without a limit may only mean that the bank has not recorded the amount. */
    if (sent.amount_fen == 0) return prose.amount_fen == 0 ? prose : unread;
    const bool agrees =
        prose.amount_fen == sent.amount_fen && prose.is_principal == sent.is_principal;
    return prose.amount_fen <= 0 || agrees ? sent : unread;
}

int pleaded_facts_months(const struct filed_suit_defendant_view *guarantor)
{
    return (int)reconcile_with_prose(
        AWARD_ELEMENT_MONTHS, guarantee_element(guarantor, AWARD_ELEMENT_MONTHS),
        complaint_prose_months(filed_suit_guarantee_field(guarantor, "guarantee_content")));
}

static enum pleaded_heirship read_heirship_from_prose(const struct filed_suit_defendant_view *s)
{
    static const char *const  texts[] = {"claims_text", "security_claim", "facts_text",
                                         "other_facts"};
    DEFER(json_unref) json_t *label = filed_suit_defendant_label(s);
    enum pleaded_heirship     found = PLEADED_NO_HEIR;
    if (label == NULL) return PLEADED_HEIR_UNREAD;
    for (size_t i = 0; i < COUNT_OF(texts); i++) {
        const enum pleaded_heirship one =
            complaint_prose_heirship(filed_suit_element(s, texts[i]), json_string_value(label));
        if (one > found) found = one;
    }
    return found;
}

/* Whether each name in the element `heirs` is a participant's. A misspelt one could be anybody. */
static bool are_all_heirs_known(struct filed_suit_defendant_view s, const char *heirs)
{
    int unknown = strcmp(heirs, "无") != 0;
    for (const char *at = heirs; (at = strstr(at, "、")) != NULL; at++) unknown++;
    for (s.defendant_position = 1; unknown > 0 && filed_suit_defendant(&s) != NULL;
         s.defendant_position++)
        unknown -= filed_suit_defendant_is_among(&s, heirs);
    return unknown == 0;
}

enum pleaded_heirship pleaded_facts_heirship(const struct filed_suit_defendant_view *defendant)
{
    const char *heirs = filed_suit_element(defendant, award_elements_name(AWARD_ELEMENT_HEIRS));
    if (strcmp(filed_suit_defendant_role(defendant), "borrower") == 0) return PLEADED_NO_HEIR;
    if (filed_suit_defendant_is_among(defendant, heirs)) return PLEADED_HEIR;
    const enum pleaded_heirship prose = read_heirship_from_prose(defendant);
    if (heirs[0] == 0) return prose;
    return prose != PLEADED_HEIR && are_all_heirs_known(*defendant, heirs) ? PLEADED_NO_HEIR
                                                                           : PLEADED_HEIR_UNREAD;
}

static int64_t reconcile_loan_fact(const json_t *elements, enum award_element e, int64_t in_prose)
{
    return reconcile_with_prose(e, json_member_str(elements, award_elements_name(e)), in_prose);
}

int pleaded_facts_day_base(const json_t *elements)
{
    const int64_t days =
        reconcile_loan_fact(elements, AWARD_ELEMENT_DAY_BASE,
                            complaint_prose_day_base(json_member_str(elements, "interest_method")));
    return days < 0 ? 0 : (int)days;
}

struct date pleaded_facts_notice_day(const json_t *elements)
{
    const int64_t day =
        reconcile_loan_fact(elements, AWARD_ELEMENT_NOTICE_DAY,
                            complaint_prose_notice_day(json_member_str(elements, "facts_text")));
    return day < 0 ? (struct date){0} : date_of_days(day);
}

bool pleaded_facts_are_on_books(const struct filing_content *filing)
{
    POOL_EACH(item, filing->evidence)
        if (strstr(item->name, BOOKS_CLAIM_TITLE) != NULL) return true;
    return false;
}

const char *pleaded_facts_label_document(const struct filing_content *filing, const char *slot,
                                         const char *usual_label)
{
    return strcmp(slot, "interest_table") == 0 && pleaded_facts_are_on_books(filing)
               ? BOOKS_CLAIM_TITLE
               : usual_label;
}
