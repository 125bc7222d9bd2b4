#include "litigation/motion_document.h"

#include "litigation/court_document_generator.h"

#define FACT_OF(struct_, type_, name_, ...)                                                        \
    {.name = #name_, .type = FACT_##type_, .offset = offsetof(struct struct_, name_), __VA_ARGS__}
#define ASKED(...) FACT_OF(motion_template_values, __VA_ARGS__)

static const struct suit_field_schema line_facts[] = {
    FACT_OF(list_item_in_motion_template, TEXT, text),
    FACT_OF(list_item_in_motion_template, TEXT, before),
    FACT_OF(list_item_in_motion_template, TEXT, after),
    FACT_OF(list_item_in_motion_template, DATE, until)};
static const struct suit_object_schema line_group = {
    .size = sizeof(struct list_item_in_motion_template),
    .facts = line_facts,
    .facts_n = COUNT_OF(line_facts)};

const struct suit_field_schema motion_fact_list[MOTION_FACTS_N] = {
    ASKED(TEXT, case_number),
    ASKED(TEXT, reason),
    ASKED(TEXT, words),
    ASKED(TEXT, decision),
    ASKED(TEXT, debtors),
    ASKED(TEXT, above),
    ASKED(TEXT, enforcement_number),
    ASKED(TEXT, appeal_number),
    ASKED(DATE, corrected_on),
    ASKED(TEXT, instance),
    ASKED(TEXT, awarded),
    ASKED(TEXT, calculated),
    ASKED(TEXT, head_office),
    ASKED(TEXT, rates),
    ASKED(TEXT, contracts),
    ASKED(TEXT, reserved),
    ASKED(TEXT, account_name),
    ASKED(TEXT, account_number),
    ASKED(TEXT, account_bank),
    ASKED(DATE, asked_on),
    ASKED(DATE, decided_on),
    ASKED(DATE, pay_by),
    ASKED(DATE, counted_until),
    ASKED(DATE, effective_on),
    ASKED(DATE, ended_on),
    ASKED(DATE, agreed_on),
    ASKED(DATE, stopped_on),
    ASKED(MONEY, amount),
    {.name = "capitals",
     .type = FACT_CAPITALS,
     .offset = offsetof(struct motion_template_values, amount)},
    ASKED(MONEY, total),
    ASKED(MONEY, paid),
    ASKED(LIST, requests, .group = &line_group),
    ASKED(LIST, reasons, .group = &line_group),
    ASKED(LIST, things, .group = &line_group),
    ASKED(LIST, renewed, .group = &line_group),
    ASKED(LIST, changed, .group = &line_group),
    ASKED(LIST, instalments, .group = &line_group),
    ASKED(LIST, payments, .group = &line_group),
    ASKED(LIST, deducted, .group = &line_group),
    ASKED(LIST, unplaced, .group = &line_group),
    ASKED(LIST, attachments, .group = &line_group),
    ASKED(LIST, respondents, .group = &party_group),
    ASKED(LIST, joined, .group = &party_group),
    ASKED(LIST, dropped, .group = &party_group),
};

enum gz_err motion_document_make(const char *template_name, const struct suit_facts *s,
                                 const struct motion_template_values *values, struct arena *arena,
                                 struct paper *out)
{
    static const struct suit_object_schema group = {
        .size = sizeof *values, .facts = motion_fact_list, .facts_n = MOTION_FACTS_N};
    const struct template_scope suit = {NULL, &suit_group, (const uint8_t *)s, 0};
    const struct template_scope asked = {&suit, &group, (const uint8_t *)values, 0};
    struct document_template    tmpl = {0};
    struct template_error       fault = {0};
    struct paper                paper = {.kind = PAPER_LETTER};
    TRY(document_template_parse(built_in_template_text("forms/texts"), arena, &tmpl, &fault));
    TRY(document_template_parse(built_in_template_text("forms/motion-texts"), arena, &tmpl,
                                &fault));
    TRY(document_template_parse(built_in_template_text(template_name), arena, &tmpl, &fault));
    TRY(document_make_from_values(&tmpl, &asked, (struct suit_struct_array){0}, arena, &paper,
                                  &fault));
    *out = paper;
    return GZ_OK;
}
