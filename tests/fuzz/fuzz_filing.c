/* Lines of filings against the rules of receiving: any bytes give defects or a filing. */
#include <stdio.h>
#include <stdlib.h>

#include "fuzz.h"
#include "litigation/case/settlement_plan_check.h"
#include "litigation/court_filing_rules.h"

/* Read once, from the project's folder. */
static const struct court_filing_rules *fixed_rules(void)
{
    static struct court_filing_rules policy;
    static uint8_t                   text[256 * 1024];
    struct buf                       why = {0};
    if (policy.version != 0) return &policy;
    FILE *f = fopen("data/court/policy-1.json", "rb");
    require(f != NULL);
    const size_t n = fread(text, 1, sizeof text, f);
    fclose(f);
    const size_t room = filing_rules_decode_arena_size(n);
    struct arena arena = {.p = malloc(room), .cap = room};
    require(filing_rules_decode((struct bytes){text, n}, &arena, &policy, &why) == GZ_OK);
    return &policy;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(buf_fini) struct buf memory = {0};
    struct filing              f;
    if (size > FILING_LINE_MAX) return 0;
    const size_t room = filing_decode_arena_size(size);
    require(buf_reserve(&memory, room) == GZ_OK);
    struct arena                    arena = {.p = memory.p, .cap = room};
    struct filing_validation_errors defects = {.arena = &arena};
    require(filing_decode_json((struct bytes){data, size}, &defects, &f) == GZ_OK);
    require(f.root != NULL || defects.blocking_receipt_n > 0);
    if (f.root == NULL) return 0;
    require(filing_rules_check_filing(fixed_rules(), &f, &defects) == GZ_OK);
    require(settlement_plan_check(&f, NULL, (struct date){2026, 12, 21}, &defects) == GZ_OK);
    return 0;
}
