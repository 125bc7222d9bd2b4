/* Sentences that tell a person what to do next, where that differs by the door: a page names its
 * buttons or the operator, a command names commands. Use cases say the page's sentence, so that no
 * page can show the other by whatever way a refusal reaches it; the local socket rewords it. */
#pragma once
#include "base/buf.h"

enum advice {
    ADVICE_NOT_PASSED,
    ADVICE_UNCONFIRMED,
    ADVICE_RIGHT_OVER,
    ADVICE_FILE_ON_SITE,
    ADVICE_MEND_FOR_SITE,
    ADVICE_WITHDRAWAL_PAPER,
    ADVICE_WITHDRAW_AT_WINDOW,
    ADVICE_DROP_INSTEAD,
    ADVICE_AMENDMENT_PAPER,
    ADVICE_AMEND_AT_WINDOW,
    ADVICE_DRAFT_INSTEAD,
    ADVICE_NO_FOUND_FILING,
    ADVICE_NO_SUITS,
    ADVICE_NO_COURT,
    ADVICE_NO_SITE_FLOW,
    ADVICE_NO_SITE_PERMISSION,
    ADVICES_N
};

const char *advice_on_page(enum advice a);
/* Appends a refusal as a command says it: advice at its end is reworded. */
enum gz_err advice_for_command(struct bytes refusal, struct buf *out);
