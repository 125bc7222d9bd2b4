/* Searches the text that a contract's PDF embeds. It can show that a file is not this loan's
 * contract, but never that it is: any paper can name a borrower. Texts are valid UTF-8. Pure. */
#pragma once
#include "base/bytes.h"

/* Whether the text is more than a scan's page numbers and watermark, such as 扫描全能王 创建. */
bool contract_text_is_readable(struct bytes text);
/* Whether the text has this name or number. Blanks, line ends, punctuation, case and width are
 * ignored, and so are characters outside GBK, which many systems cannot print. HT-1 is not found in
 * HT-12. */
bool contract_text_mentions(struct bytes text, struct bytes wanted);
