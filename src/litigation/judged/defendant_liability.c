#include "litigation/judged/defendant_liability.h"

#include <string.h>

const char *const liability_codes[] = {"", "none", "thing", "general", "joint", "debtor", NULL};
const char *const liability_labels[] = {
    "", "不承担责任", "以担保财产为限", "一般保证", "连带责任", "还款", NULL};

static enum liability find_liability_by_name(const char *const *names, const char *name)
{
    for (enum liability l = LIABLE_NONE; l <= LIABLE_DEBTOR; l++)
        if (strcmp(names[l], name) == 0) return l;
    return LIABLE_UNNAMED;
}

enum liability liability_of_code(const char *code)
{
    return find_liability_by_name(liability_codes, code);
}

enum liability liability_of_label(const char *label)
{
    return find_liability_by_name(liability_labels, label);
}
