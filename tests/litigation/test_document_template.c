/* What forms can say, each on the same suit: the language that data/forms/texts.txt describes. */
#include "litigation/court_document_generator.h"

#include <stdio.h>
#include <stdlib.h>

#include "check.h"
#include "litigation/suit_json_reader.h"

static struct buf                    json;
static struct arena                  arena;
static struct suit_document_problems defects = {.arena = &arena};
static struct suit_facts             suit;

/* A firm with two joint guarantors, the second one up to 600,000; matured early on 2026-10-12. */
static int read_suit(const char *folder)
{
    char path[1000];
    snprintf(path, sizeof path, "%s/papers/firm-accelerated.json", folder);
    FILE *f = fopen(path, "r");
    if (f == NULL || buf_reserve(&json, 100000) != GZ_OK) return 1;
    json.n = fread(json.p, 1, 100000, f);
    fclose(f);
    arena = (struct arena){malloc(suit_json_arena_size(json.n)), 0, suit_json_arena_size(json.n)};
    return suit_read_from_json(buf_bytes(&json), &defects, &suit) != GZ_OK || defects.n > 0;
}

static enum gz_err make(const char *text, struct buf *out, struct template_error *fault)
{
    const struct bytes       own = bytes_str(text);
    struct document_template form;
    struct paper             paper;
    TRY(document_template_load(PAPER_ELEMENTS, own, own, &arena, &form, fault));
    TRY(document_template_check(&form, &arena, fault));
    TRY(document_make_for_suit(PAPER_ELEMENTS, &form, &suit, &arena, &paper, fault));
    return court_document_to_plain_text(&paper, out);
}

static const struct sample {
    const char *what, *form, *want;
} samples[] = {
    {"values in their form", "A | {contract.title}，{contract.amount}元，{date}，{result.capitals}",
     "A|小微快贷借款合同，800,000.00元，2026年11月16日，捌拾贰万陆仟贰佰伍拾柒元贰角贰分"},
    {"what is not known", "A | {defendants}人\n[guarantors] B | {name}：{employer}",
     "A|3人\nB|高文博：云汀市宏图机械有限公司\nB|何丽华：不详"},
    {"text that stands only then",
     "A | [contract.bp: 有][not contract.bp: 无][preserved: 有][not preserved: 无]", "A|有无"},
    {"one of several words", "A | [plaintiff.ownership=国有 国有控股: 国有][mediation=是: 是]",
     "A|国有"},
    {"more than so many", "A | [defendants>2: 多于二][defendants>3: 多于三]", "A|多于二"},
    {"through lists: any of them",
     "A | [defendants.guarantee.max: 有最高额][defendants.kind=trader: 个体]", "A|有最高额"},
    {"a list with what stands between",
     "A | [guarantors、: {#}{name}[guarantee: [max: （{max}元）]]]",
     "A|1高文博、2何丽华（600,000.00元）"},
    {"entries that say nothing", "A | [defendants、: [role=guarantor: {name}]]",
     "A|高文博、何丽华"},
    {"boxes", "A | {□accelerated_on} {□not accelerated_on} {□mediation=否}", "A|☑ □ ☑"},
    {"a box for each word", "KINDS = 国有 国有控股\n  民营\nA | {□plaintiff.ownership: KINDS}",
     "A|国有□ 国有控股☑⏎民营□"},
    {"texts by name, joined, each line once",
     "X = 甲\n  乙\n  甲\nA | {X}\nB | {X、}\nC | {X+}\nD | {X#；⏎}。",
     "A|甲⏎乙⏎甲\nB|甲、乙\nC|甲乙\nD|1. 甲；⏎2. 乙。"},
    {"no number for a single line", "X = 甲\nA | {X#；}", "A|甲"},
    {"a text as a condition", "X = [preserved: 甲]\nA | [X: 有][not X: 无]", "A|无"},
    {"lines by their dates",
     "A |\n  先\n  {@accelerated_on}三\n  {@overdue_since}一\n  {@reminded_on}二\n  后",
     "A|先⏎一⏎二⏎三⏎后"},
    {"empty lines go, long lines go on", "A | 甲\n\n  [preserved: 乙]\n# 说明\n  丙\\\n  丁",
     "A|甲⏎丙丁"},
    {"rows for a list, counted; rows that need something",
     "[guarantors] G.{#} | {name}\n[costs] G.{#} | {name}\n[preserved] H | 有\n"
     "[defendants>2] [guarantors] I | {name}",
     "G.1|高文博\nG.2|何丽华\nG.3|律师费\nI|高文博\nI|何丽华"},
    {"what proves a row, and of whom",
     "A (contract cost) | {proof}\n[guarantors] B (identity) | {proof}\nC | {proof}",
     "A|证据5、证据12\nB|证据2\nB|证据3\nC|无"},
    {"which row it is", "X = [row=B0: 甲][not row=B0: 乙]\nB0 | {X}\nB1 | {X}", "B0|甲\nB1|乙"},
    {"the last text of a name counts", "PEOPLE = 人\nPEOPLE = 众\nA | {PEOPLE}", "A|众"},
    {"written on Windows",
     "\xef\xbb\xbf"
     "A | 甲\r\n  乙\r\n",
     "A|甲⏎乙"},
};

static void what_forms_say(void **)
{
    for (size_t i = 0; i < COUNT_OF(samples); i++) {
        DEFER(buf_fini) struct buf out = {0};
        struct template_error      fault = {0};
        const enum gz_err          e = make(samples[i].form, &out, &fault);
        if (e != GZ_OK) fail_msg("%s: %s", samples[i].what, fault.message);
        assert_ok(buf_add_byte(&out, 0));
        out.p[out.n - 2] = 0; /* the last line end */
        if (strcmp((const char *)out.p, samples[i].want) != 0)
            fail_msg("%s: %s", samples[i].what, (const char *)out.p);
    }
}

/* Also in parts that this suit would leave out. */
static const struct wrong {
    const char *form;
    size_t      line;
    const char *what;
} wrongs[] = {
    {"A | 甲\nB | {contract.titel}", 2, "contract.titel"},
    {"A | [preserved: {titel}]", 1, "titel"},
    {"A | [not notes: {NOTHING}]", 1, "NOTHING"},
    {"A | [titel: 甲]", 1, "titel"},
    {"[titel] A | 甲", 1, "titel"},
    {"A | {contract}", 1, "contract"},
    {"A | {@court}", 1, "court"},
    {"A | {□type: NOTHING}", 1, "type"},
    {"A | {□mediation: NOTHING}", 1, "NOTHING"},
    {"A | [mediation=NOTHING: 甲]", 1, "NOTHING"},
    {"A | [notes>many: 甲]", 1, ">many"},
    {"A | [notes 甲", 1, "[notes 甲"},
    {"A | 甲]", 1, "]"},
    {"A | {}", 1, ""},
    {"X = {X}{X}\nA | {X}", 2, "{X}{X}"},
    {"只有一栏", 1, "只有一栏"},
    {"  缩进", 1, "  缩进"},
    {"A |1|2|3|4|5|6|7|8|9|10|11", 1, "11"},
    {"A | \xb0\xa1", 0, ""},
};

static void what_is_wrong_with_a_form(void **)
{
    for (size_t i = 0; i < COUNT_OF(wrongs); i++) {
        DEFER(buf_fini) struct buf out = {0};
        struct template_error      f = {0};
        if (make(wrongs[i].form, &out, &f) != GZ_MALFORMED) fail_msg("%s", wrongs[i].form);
        assert_non_null(f.message);
        if (f.line != wrongs[i].line || !bytes_eq(f.offending_text, bytes_str(wrongs[i].what)))
            fail_msg("%s: line %zu, %.*s", wrongs[i].form, f.line, (int)f.offending_text.n,
                     f.offending_text.p);
    }
}

/* Every name in them leads somewhere, whatever a suit says. */
static void built_in_forms(void **)
{
    static const struct {
        enum court_document_kind kind;
        const char              *version;
    } all[] = {{PAPER_COMPLAINT, "2024-03"},
               {PAPER_COMPLAINT, "2025-07"},
               {PAPER_ELEMENTS, ""},
               {PAPER_EVIDENCE, ""},
               {PAPER_INTEREST, ""},
               {PAPER_LETTER, ""},
               {PAPER_FILING, ""}};
    const struct bytes       none = {0};
    struct document_template form;
    for (size_t i = 0; i < COUNT_OF(all); i++) {
        struct template_error f = {0};
        assert_ok(document_template_load(all[i].kind, bytes_str(all[i].version), none, &arena,
                                         &form, &f));
        if (document_template_check(&form, &arena, &f) != GZ_OK)
            fail_msg("%s line %zu: %s: %.*s", all[i].version, f.line, f.message,
                     (int)f.offending_text.n, f.offending_text.p);
    }
    struct template_error f = {0};
    assert_err(document_template_load(PAPER_COMPLAINT, BYTES_LIT("1999"), none, &arena, &form, &f),
               GZ_MISSING);
}

/* The contract may come from the bank's own system, and only the payments from a sheet. */
static void the_evidence_list_promises_nothing_from_an_import(void **)
{
    struct suit_exhibit      payments = *(const struct suit_exhibit *)suit.evidence.first;
    struct suit_facts        imported = suit;
    const struct bytes       none = {0}, ending = BYTES_LIT("事后从表格或扫描件导入。");
    struct template_error    f = {0};
    struct document_template form;
    struct paper             list;
    payments.source = BYTES_LIT("台账导入");
    payments.timing = BYTES_LIT("含导入的记录");
    payments.timing_tone = BYTES_LIT("warn");
    imported.evidence = (struct suit_struct_array){.first = &payments, .n = 1};
    assert_ok(document_template_load(PAPER_EVIDENCE, none, none, &arena, &form, &f));
    assert_ok(document_make_for_suit(PAPER_EVIDENCE, &form, &imported, &arena, &list, &f));
    if (memmem(list.foot.p, list.foot.n, ending.p, ending.n) == NULL)
        fail_msg("%.*s", (int)list.foot.n, list.foot.p);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_forms_say),
        cmocka_unit_test(what_is_wrong_with_a_form),
        cmocka_unit_test(built_in_forms),
        cmocka_unit_test(the_evidence_list_promises_nothing_from_an_import),
    };
    if (argc < 2 || read_suit(argv[1]) != 0) return 1;
    RUN_TESTS(tests);
}
