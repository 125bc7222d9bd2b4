/* Sentences that tell the user what to do after an error. Each has a version for the web UI, which
 * names buttons, and one for the command line, which names commands. Error messages always contain
 * the web version, so that a command never appears on a page. The local command socket swaps in the
 * other version. */
#pragma once
#include "base/buf.h"

enum error_advice {
    ADVICE_CHECKS_FAILED,
    ADVICE_WARNINGS_UNCONFIRMED,
    ADVICE_RIGHT_OVER,
    ADVICE_FILE_ON_WEBSITE,
    ADVICE_CORRECT_FOR_WEBSITE,
    ADVICE_ATTACH_WITHDRAWAL,
    ADVICE_WITHDRAW_IN_PERSON,
    ADVICE_DROP_INSTEAD,
    ADVICE_ATTACH_AMENDMENT,
    ADVICE_AMEND_IN_PERSON,
    ADVICE_DRAFT_INSTEAD,
    ADVICE_NO_FOUND_FILING,
    ADVICE_NO_SUIT_SETTINGS,
    ADVICE_NO_COURT_API,
    ADVICE_NO_WEBSITE_SCRIPT,
    ADVICE_NO_WEBSITE_PERMISSION,
    ADVICES_N
};

const char *advice_text_for_web(enum error_advice a);
/* Appends an error message for the command line. If the message ends with a sentence of advice for
 * the web UI, the command line's version replaces that sentence. */
enum gz_err advice_reword_for_command_line(struct bytes refusal, struct buf *out);
