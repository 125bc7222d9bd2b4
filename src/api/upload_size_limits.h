/* Size limits for the scanned documents that staff upload, with the error messages for larger
 * files. Also limits how many suits one response may hold. */
#pragma once

enum {
    /* The size limit, in bytes, of the bank's signed motion to withdraw a suit. */
    WITHDRAWAL_PAPER_MAX = 10 * 1024 * 1024,
    COURT_PAPER_MAX = 20 * 1024 * 1024, /* Bytes of a court's ruling or notice. */
    SHOWN_TOGETHER_MAX = 20,
};
#define WITHDRAWAL_PAPER_TOO_LARGE "文件超过 10 MB：请用较低的分辨率重新扫描。"
#define COURT_PAPER_TOO_LARGE      "文书超过 20 MB。请降低扫描分辨率后重新选择。"
