/* How large a scanned paper may be that staff hand in, and what page and command say of a larger
 * one; and of how many suits one answer holds the papers. */
#pragma once

enum {
    WITHDRAWAL_PAPER_MAX = 10 * 1024 * 1024, /* bytes of the bank's signed request */
    COURT_PAPER_MAX = 20 * 1024 * 1024,      /* bytes of a ruling or notice */
    SHOWN_TOGETHER_MAX = 20,
};
#define WITHDRAWAL_PAPER_TOO_LARGE "文件超过 10 MB：请用较低的分辨率重新扫描。"
#define COURT_PAPER_TOO_LARGE      "文书超过 20 MB。请降低扫描分辨率后重新选择。"
