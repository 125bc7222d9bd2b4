#include "core/wording.h"

#include <string.h>

static const struct {
    const char *zh, *en, *next_zh, *next_en;
} checks[CHECK_SET] = {
    {"证书格式", "form", "证书已损坏或被改动，请勿采信；请向出具方重新索取 .gzcert 文件",
     "the certificate is damaged or altered: do not rely on it, ask for the .gzcert file again"},
    {"披露内容", "disclosures", "证书中的披露内容与存证记录不符，请勿采信；请向出具方重新索取",
     "the disclosed values are not those that were recorded: do not rely on them, ask again"},
    {"原件", "files", "所给文件不是存证时的原件，请核对是否选错文件，或索取未经改动的原件",
     "a given file is not the original: check that it is the right file, ask for the unaltered "
     "one"},
    {"账本位置", "inclusion", "该记录不在检查点所指的账本中，请勿采信；请向出具方重新索取证书",
     "the record is not in the log of that checkpoint: do not rely on it, ask for a new "
     "certificate"},
    {"检查点与共签", "checkpoint",
     "共签不成立：请确认信任策略来自可信渠道且属于这条链，仍不通过则请勿采信",
     "not cosigned as required: make sure that the policy is this chain's, else do not rely on it"},
    {"时间", "times", "证书所称时间与共签时间矛盾，请勿采信其时间；请要求提交方说明",
     "the stated times contradict the cosigned ones: ask the submitter to explain"},
    {"时间戳", "timestamps", "所附时间戳不成立，请核对所给时间戳机构的证书，或向出具方重新索取证书",
     "an attached timestamp does not hold: check the authority's certificate that you gave, or ask "
     "for the certificate again"},
    {"节点副本", "node",
     "节点的副本与证书不一致：请改用另一家法院的节点重新核验，并向该节点的运行方查询",
     "the node's copy differs from the certificate: ask another court's node, and its operator"},
    {"多份比对", "comparison",
     "同一机构给出了相互矛盾的记录，请将这些证书一并保存，并要求该机构说明",
     "one organisation made records that contradict each other: keep them all, ask it to explain"},
};

static const struct {
    const char *en, *zh;
} reasons[] = {
    /* certificate */
    {"a certificate of more than 4 MiB", "证书超过 4 MiB"},
    {"the JSON is cut, or a member is unknown, repeated, missing or too long",
     "JSON 不完整，或有未知、重复、缺少、过长的成员"},
    {"its type is not guzheng/certificate/v1", "类型不是 guzheng/certificate/v1"},
    {"an unknown suite", "算法套件未知"},
    {"the entry is not base64url of at most 64 KiB", "存证记录不是 64 KiB 以内的 base64url"},
    {"suite and _sd_alg are of two suites", "证书与存证记录的算法套件不一致"},
    {"the certificate file cannot be read", "证书文件无法读取"},
    {"it is no certificate", "该文件不是存证证书"},
    {"the file is empty", "文件为空"},
    {"the end of the certificate is missing", "证书不完整，末尾缺失"},
    {"an editor has put a byte order mark before the certificate",
     "证书被记事本改存过，开头多了一个标记（BOM）"},
    {"an editor has saved the certificate as UTF-16",
     "证书被记事本改存过，编码变成了 UTF-16（Unicode）"},
    {"an editor has saved the certificate in another encoding",
     "证书的编码不是 UTF-8，可能被记事本改存为 ANSI"},
    /* a certificate in a PDF or a package */
    {"a PDF of more than 64 MiB", "PDF 超过 64 MiB"},
    {"the PDF is damaged", "PDF 已损坏"},
    {"the PDF is encrypted", "PDF 已加密"},
    {"the PDF is nested too deeply or has too many objects", "PDF 嵌套过深或对象过多"},
    {"the PDF has too many attachments", "PDF 的附件过多"},
    {"the PDF refers to objects outside of its list", "PDF 引用了目录以外的对象"},
    {"there is no certificate in the PDF", "PDF 中没有证书数据（.gzcert 附件）"},
    {"there is more than one certificate in the PDF", "PDF 中的证书数据多于一份"},
    {"the certificate in the PDF cannot be unpacked", "PDF 中的证书数据无法解开"},
    {"the package is damaged", "证据包已损坏"},
    {"the package has too many members", "证据包的成员过多"},
    {"the package unpacks to more than 2 GiB", "证据包解开后超过 2 GiB"},
    {"a name stands twice in the package", "证据包中有重名的成员"},
    {"a member of the package is encrypted or packed in an unusual way",
     "证据包中有加密或以不常用方式压缩的成员"},
    {"a member of the package has a name that it may not have",
     "证据包中有名称不合规定的成员（过长，或指向包外）"},
    {"there is no certificate.gzcert in the package", "证据包中没有 certificate.gzcert"},
    {"there is more than one certificate in the package", "压缩包中有几份证据包，或证书多于一份"},
    {"there is no certificate.pdf in the package", "证据包中没有 certificate.pdf"},
    {"the certificate in the package's PDF is another one", "证据包的 PDF 中是另一份证书"},
    /* entry */
    {"an entry of more than 64 KiB", "存证记录超过 64 KiB"},
    {"an entry begins with { and ends with }", "存证记录没有以 { 开头、以 } 结尾"},
    {"the entry is no strict JSON, or has an unknown or repeated member",
     "存证记录不是严格的 JSON，或有未知、重复的成员"},
    {"a member of the entry is missing", "存证记录缺少成员"},
    {"v is not 1", "存证记录的版本不是 1"},
    {"id is no UUIDv7 in lower case", "证据编号不是小写的 UUIDv7"},
    {"org has another form than a-z 0-9 . -", "机构名不合规定（只能用 a-z 0-9 . -）"},
    {"kind is not dotted lower-case words", "类别不合规定"},
    {"matter is not base64url of 16 bytes", "事项句柄不是 16 字节的 base64url"},
    {"seq is no integer from 1 to 2^53-1", "序号不是正整数"},
    {"prev is not base64url of 32 bytes", "前一条的哈希值不是 32 字节的 base64url"},
    {"prev goes with every seq above 1 only", "前一条的哈希值与序号不配"},
    {"recorded_at is no time with milliseconds and offset", "登记时间不是带毫秒和时区的时间"},
    {"supersedes is no UUIDv7 in lower case", "被更正的编号不是小写的 UUIDv7"},
    {"_sd_alg is neither sm3 nor sha-256", "哈希算法既不是 sm3 也不是 sha-256"},
    {"_sd is not 1 to 1,000 digests in strictly ascending order",
     "摘要不是 1 至 1000 个严格升序的值"},
    /* disclosures */
    {"a disclosure of more than 64 KiB", "披露项超过 64 KiB"},
    {"a disclosure is not base64url without padding", "披露项不是无填充的 base64url"},
    {"a disclosure is not an array of salt, name and strict value",
     "披露项不是由盐、名称、严格取值组成的数组"},
    {"the salt of a disclosure is not base64url of 16 bytes", "披露项的盐不是 16 字节的 base64url"},
    {"the name of a disclosure is not of 1 to 128 bytes", "披露项名称不在 1 至 128 字节之间"},
    {"the name of a disclosure is that of an entry member", "披露项名称与存证记录的成员同名"},
    {"the name of a disclosure holds a control or direction character",
     "披露项名称含有控制字符或变向字符"},
    {"file/ is not followed by 1 to 9999", "文件披露项的编号不是 1 至 9999"},
    {"the value of a disclosed file has not its five members", "文件披露项缺少规定的五个成员"},
    {"a disclosure is not one of those that the entry commits to",
     "披露内容不是存证记录所存证的内容（已被改动或系另加）"},
    {"a disclosure or its name stands twice", "披露项或其名称重复"},
    /* files */
    {"a given file is none of the disclosed originals", "所给文件与任何一份已披露原件都不一致"},
    {"a disclosed original was not given", "证书披露了原件，但未给出该文件"},
    {"the certificate discloses no original to compare the file with",
     "该证书未披露原件，所给文件无可对照的原件"},
    {"a photograph cannot be compared with the original", "照片无法核对"},
    {"the file has another format than the original", "所给文件与原件不是同一种格式，无法核对"},
    /* inclusion */
    {"the proof's text has not the form of tlog-proof", "包含证明的格式不合规定"},
    {"the index is not below the tree's size", "位置不小于账本的大小"},
    {"the path does not lead from this entry to the checkpoint's root",
     "由本记录无法算出检查点所指的账本根"},
    /* checkpoint */
    {"the checkpoint's three lines cannot be read", "检查点的三行无法读取"},
    {"more than 64 signature lines", "签名行多于 64 行"},
    {"the signed note is malformed", "签名文本的格式不合规定"},
    {"the checkpoint has not exactly three lines", "检查点不是正好三行"},
    {"the checkpoint is of another chain than the policy history",
     "检查点属于另一条链，与信任策略历史不符"},
    {"no policy version judges a tree of this size", "没有适用于该账本大小的策略版本"},
    {"the policy is of another suite than the certificate", "信任策略与证书的算法套件不同"},
    {"the signature of a known key is wrong", "已知密钥的签名不正确"},
    {"the note has no first line", "检查点没有第一行"},
    {"no log of this origin signed it", "没有这条链的日志签名"},
    {"the quorum of witnesses is not met", "共签的机构未达到信任策略要求的数目"},
    {"the bank has not dated the checkpoint", "检查点没有银行签署的时间"},
    {"the bank has signed this itself, and no third party has witnessed it",
     "本行自行存证，未经第三方见证"},
    {"the bank has signed this itself, with a key that was stolen",
     "本行自行存证，未经第三方见证，且当时的密钥已泄露"},
    {"the consistency proof is not at most 63 hashes", "一致性证明的格式不合规定"},
    {"the keys of that time are closed: a consistency proof to the closing checkpoint is needed",
     "当时的密钥已停用，还需要到停用检查点的一致性证明（可向任一节点索取）"},
    {"the closing checkpoint does not continue this tree", "停用检查点不是由这份账本延续而来"},
    /* times */
    {"occurred_at is no time", "披露的发生时间不是时间"},
    {"recorded_at is more than 300 s after the proven time", "登记时间比所证明的时间晚 300 秒以上"},
    {"occurred_at is more than 300 s after recorded_at", "发生时间比登记时间晚 300 秒以上"},
    /* timestamps */
    {"a timestamp is not base64", "时间戳不是 base64"},
    {"a timestamp is not one DER element", "时间戳不是一个完整的 DER 元素"},
    {"a timestamp is not of this checkpoint", "时间戳不是这一检查点的"},
    {"a timestamp is of none of the given authorities", "时间戳不是所给时间戳机构签发的"},
    {"a timestamp's signature is wrong", "时间戳的签名错误"},
    /* what was not checked */
    {"no timestamp is attached", "证书未附时间戳"},
    {"no certificates of a time-stamping authority are given", "未给出时间戳机构的证书"},
    {"no node was asked", "未连接节点"},
    /* comparison */
    {"two different entries of one organisation with one id", "同一机构的两条不同记录用了同一编号"},
    {"two different entries of one matter with one seq", "同一事项的两条不同记录用了同一序号"},
    {"two different entries of one matter with one prev", "同一事项的两条不同记录接在同一条之后"},
    {"prev is not the fingerprint of the entry before", "记录所接的前一条不是实际的前一条"},
    {"entries of the matter are missing", "该事项缺少部分记录"},
    {"the original fits none of the certificates", "所给文件不是任何一份证书的原件"},
    /* a node's copy */
    {"the node does not answer", "节点无响应"},
    {"the node's copy does not reach this entry yet", "节点的副本尚未同步至该记录"},
    {"there is no checkpoint of this chain at the address",
     "所给地址上没有该链的检查点（地址错误，或尚未发布）"},
    {"a later record of the organisation corrects this one", "该机构此后的记录已更正该记录"},
    {"the node has another entry at this index", "节点副本在该位置上是另一条记录"},
    /* a policy, or its history */
    {"a policy of more than 64 KiB", "超过 64 KiB，不是策略文件"},
    {"a policy history of more than 4 MiB", "超过 4 MiB，不是策略文件"},
    {"not UTF-8", "不是 UTF-8 文本"},
    {"an editor has put a byte order mark into the policy",
     "被记事本改存过，开头多了一个标记（BOM）"},
    {"an editor has saved the policy as UTF-16", "被记事本改存过，编码变成了 UTF-16（Unicode）"},
    {"the lines of the policy end as Windows ends them", "换行被改成了 Windows 的格式（CRLF）"},
    {"the policy has the blanks of a web page", "是从网页上复制的，空格变成了网页的空格"},
    {"long lines of the policy are folded", "长行被折为多行，常见于邮件和聊天工具"},
    {"a control character", "含有控制字符"},
    {"an unknown keyword", "有策略文件中没有的关键字"},
    {"no log", "没有账本的公钥（log 行）"},
    {"no quorum", "没有规定共签数目（quorum 行）"},
    {"two quorum lines", "有两行 quorum"},
    {"two self lines", "有两行 self"},
    {"the self line needs a name of at most 256 bytes", "self 行缺少银行名称，或名称超过 256 字节"},
    {"a self line goes with one log line and nothing else", "有 self 行的，只能另有一行 log"},
    {"a self-signed version follows one with witnesses",
     "策略历史中，自行存证的版本位于有见证的版本之后"},
    {"quorum none proves nothing", "quorum none 即不要求共签，无证明效力"},
    {"the quorum names what is not defined before it", "quorum 行所指的名称在前面没有定义"},
    {"a key is malformed, its ID does not match, or it is no point of its curve",
     "有公钥格式错误、与其编号不符，或不在曲线上"},
    {"a key of a type that does not belong there", "有公钥的用途与所在的行不符"},
    {"keys of two suites", "混有两种算法套件的公钥"},
    {"one public key stands twice", "同一公钥出现两次"},
    {"two witnesses with one key name", "两家见证机构的公钥同名"},
    {"a name is defined twice", "有名称定义了两次"},
    {"a name stands in two groups", "有名称同时在两个组里"},
    {"a witness or group needs a name other than none", "见证机构或组没有名称，或名称是 none"},
    {"a group names a member that is not defined before it", "组的成员在前面没有定义"},
    {"a group without members", "存在无成员的组"},
    {"a threshold is out of range", "组所要求的数目错误"},
    {"too many items on a log line", "log 行的内容过多"},
    {"too many items on a witness line", "witness 行的内容过多"},
    {"too many items on the quorum line", "quorum 行的内容过多"},
    {"more than 256 logs", "账本公钥多于 256 个"},
    {"more than 256 witnesses and groups", "见证机构和组多于 256 个"},
    {"the policy history is malformed", "策略历史格式错误"},
    {"a history without versions or origin", "策略历史没有版本或账本名称"},
    {"more than 4,096 versions", "策略历史多于 4096 个版本"},
    {"versions do not count from 1", "策略历史的版本号不是从 1 起连续"},
    {"versions do not join", "策略历史的版本前后不衔接"},
    {"a version without a size", "策略历史中有空的版本"},
    {"an open version that is not the last", "策略历史中有尚未停用却不是最后的版本"},
    {"the last version is closed", "策略历史的最后版本已停用"},
    {"closed for an unknown reason", "策略历史中停用的原因不明"},
    {"to_size, closing and closed go together", "策略历史中停用的版本缺少内容"},
    {"a closing checkpoint is malformed", "停用检查点格式错误"},
    {"a closing checkpoint is of another origin", "停用检查点属于另一条链"},
    {"a closing checkpoint is of another size than to_size", "停用检查点的大小与版本不符"},
    /* receipts, and searching a log for one */
    {"its first line is not guzheng/receipt/v1", "首行不是 guzheng/receipt/v1"},
    {"it is too large", "文件过大"},
    {"it is no signed note", "不是带签名的文本"},
    {"a line is missing", "缺少一行"},
    {"there are more lines than six", "多于六行"},
    {"the fingerprint is not base64url of 32 bytes", "哈希值不是 32 字节的 base64url"},
    {"received_at is no time with milliseconds and offset", "受理时间的格式错误"},
    {"publish_by is no time with milliseconds and offset", "承诺时间的格式错误"},
    {"the origin is empty or too long", "账本名称为空或过长"},
    {"the organisation is empty or too long", "机构名称为空或过长"},
    {"publish_by lies before received_at", "承诺时间早于受理时间"},
    {"a signature of the organisation's receipt key is wrong", "机构回执密钥的签名错误"},
    {"no receipt key of the organisation has signed it", "没有该机构回执密钥的签名"},
    {"it is a receipt of another log", "是另一账本的回执"},
    {"neither its certificate nor a log (--log) was given",
     "未给出其证书，也未给出账本或法院副本的地址（--log）"},
    {"the certificate cannot be read", "无法读取所给证书"},
    {"the certificate is not valid", "所给证书无效"},
    {"the certificate is of another record", "所给证书是另一条记录的"},
    {"the address is too long", "地址过长"},
    {"the log or mirror does not answer", "账本或副本无响应"},
    {"the log or mirror has published nothing that would say", "账本或副本尚未发布检查点"},
    {"the log or mirror lacks entries that its checkpoint covers",
     "账本或副本缺少其检查点所含的条目"},
    {"the log or mirror answers with an error", "账本或副本的响应有误"},
    {"what it calls a checkpoint is none", "其返回的检查点格式错误"},
    {"its checkpoint is another log's", "其检查点属于另一账本"},
    {"the mirrors have different trees of one size: keep both as evidence",
     "各副本在同一大小上的树不同：请将两份均保存为证据"},
    {"its checkpoint is empty", "其检查点对应空账本"},
    {"its entries have not their form", "其返回的条目格式错误"},
    {"its entries do not give the root that is signed", "由其返回的条目无法算出所签的根哈希"},
};

/* Reasons that find nothing altered: as it was given, the file cannot be judged. What to do. */
static const struct {
    const char *en, *next_zh, *next_en;
} remedies[] = {
    {"the certificate discloses no original to compare the file with",
     "请向出具方索取披露了该文件的证书；仅核验证书本身的，无需给出文件",
     "ask for a certificate that discloses this file; to verify the certificate alone, give none"},
    {"a photograph cannot be compared with the original",
     "照片、扫描件和截图均不是原文件，不一致不代表造假：请给出存证时的电子原件",
     "a photo, a scan or a screenshot is another file, which says nothing of forgery: give the "
     "electronic original that was fixed"},
    {"the file has another format than the original",
     "另存或转换格式后即不是原文件，不一致不代表造假：请给出存证时的电子原件",
     "what was saved in another format is another file, which says nothing of forgery: give the "
     "electronic original that was fixed"},
    {"it is no certificate",
     "借据、还款明细、扫描件、照片都不是证书，请向出具方索取 .gzcert 文件、PDF 证书或证据包",
     "a voucher, a scan or a photo is none: ask for the .gzcert file, the certificate PDF or the "
     "package"},
    {"the file is empty", "复制或下载可能未完成，请重新复制，或向出具方重新索取",
     "it may not have been copied whole: copy it again, or ask for it again"},
    {"the end of the certificate is missing",
     "复制或下载可能未完成，请重新复制，或向出具方重新索取",
     "it may not have been copied whole: copy it again, or ask for it again"},
    {"an editor has put a byte order mark before the certificate",
     "请用出具方发来的原文件；如无，在记事本中另存为，编码选“UTF-8”，"
     "不选“带有 BOM 的 UTF-8”",
     "take the file as it was sent, or save it as UTF-8 without byte order mark"},
    {"an editor has saved the certificate as UTF-16",
     "请用出具方发来的原文件；如无，在记事本中另存为，编码选“UTF-8”，"
     "不选“带有 BOM 的 UTF-8”",
     "take the file as it was sent, or save it as UTF-8 without byte order mark"},
    {"an editor has saved the certificate in another encoding",
     "请用出具方发来的原文件；如无，向出具方重新索取",
     "take the file as it was sent, or ask for it again"},
    {"the PDF is damaged",
     "复制或下载可能未完成，请重新复制；仍无法打开的，请向出具方索取 .gzcert 文件",
     "it may not have been copied whole: copy it again, or ask for the .gzcert file"},
    {"the PDF is encrypted", "请向出具方索取未加密的 PDF 证书，或 .gzcert 文件",
     "ask for the PDF without encryption, or for the .gzcert file"},
    {"there is no certificate in the PDF",
     "这不是 PDF 证书：借据、还款明细、合同、扫描或重新打印成的 PDF 都不是。请向出具方索取 PDF "
     "证书原文件，或 .gzcert 文件",
     "a voucher, a contract, a scan or a printed copy is none: ask for the certificate PDF itself, "
     "or for the .gzcert file"},
    {"the package is damaged", "复制或下载可能未完成，请重新复制，或向出具方重新索取",
     "it may not have been copied whole: copy it again, or ask for it again"},
    {"a member of the package is encrypted or packed in an unusual way",
     "请先解压（有密码的，输入密码），再核验解压出来的文件夹", "unpack it, and verify the folder"},
    {"a member of the package has a name that it may not have", "请先解压，再核验解压出来的文件夹",
     "unpack it, and verify the folder"},
    {"there is no certificate.gzcert in the package",
     "这不是证据包，或打包时遗漏了证书：请向出具方索取证据包，或 .gzcert 文件",
     "it is no package of evidence, or lost its certificate: ask for the package, or for the "
     ".gzcert file"},
    {"there is more than one certificate in the package", "请解压，再分别核验其中的文件夹",
     "unpack it, and verify each folder in it"},
    {"there is no certificate.pdf in the package",
     "打包时遗漏了 PDF 证书：请解压，再核验解压出来的文件夹",
     "the certificate PDF was left out: unpack it, and verify the folder"},
    {"an editor has put a byte order mark into the policy",
     "请用从法院取得的原文件，不要用记事本保存；如无，另存为不带 BOM 的 UTF-8",
     "take the file as the court gave it, or save it as UTF-8 without byte order mark"},
    {"not UTF-8", "这不是策略文件，或被记事本改存为 ANSI：请用从法院取得的原文件，不要用记事本保存",
     "it is no policy, or an editor has saved it in another encoding: take the file as the court "
     "gave it"},
    {"an editor has saved the policy as UTF-16",
     "请用从法院取得的原文件，不要用记事本保存；如无，另存为不带 BOM 的 UTF-8",
     "take the file as the court gave it, or save it as UTF-8 without byte order mark"},
    {"the policy has the blanks of a web page", "请下载法院的原文件，不要从网页上复制文字",
     "download the court's file in place of copying the text of a page"},
    {"long lines of the policy are folded", "请用从法院取得的原文件或附件，不要复制邮件的正文",
     "take the court's file or the attachment, not the text of a mail"},
    {"the lines of the policy end as Windows ends them",
     "请用从法院取得的原文件，不要经编辑器或 FTP 文本方式转存；如无，"
     "把换行改回 LF（dos2unix）",
     "take the file as the court gave it, or end its lines with LF (dos2unix)"},
};

const char *wording_remedy(enum lang lang, const char *english)
{
    for (size_t i = 0; english != NULL && i < COUNT_OF(remedies); i++)
        if (strcmp(remedies[i].en, english) == 0)
            return lang == LANG_ZH ? remedies[i].next_zh : remedies[i].next_en;
    return NULL;
}

const char *wording_reason(enum lang lang, const char *english)
{
    if (lang == LANG_EN || english == NULL) return english;
    for (size_t i = 0; i < COUNT_OF(reasons); i++)
        if (strcmp(reasons[i].en, english) == 0) return reasons[i].zh;
    return english;
}

const char *wording_check(enum lang lang, unsigned check)
{
    assert(check >= 1 && check <= CHECK_SET);
    return lang == LANG_ZH ? checks[check - 1].zh : checks[check - 1].en;
}

const char *wording_next_step(enum lang lang, unsigned check)
{
    assert(check >= 1 && check <= CHECK_SET);
    return lang == LANG_ZH ? checks[check - 1].next_zh : checks[check - 1].next_en;
}

static const struct {
    const char *zh, *en, *word;
} outcomes[] = {
    [OUTCOME_NOT_REACHED] = {"未检查（前项已不通过）", "not reached", "not_reached"},
    [OUTCOME_PASSED] = {"通过", "passed", "passed"},
    [OUTCOME_FAILED] = {"不通过", "FAILED", "failed"},
    [OUTCOME_INCOMPLETE] = {"缺少材料", "incomplete", "incomplete"},
    [OUTCOME_NOT_CHECKED] = {"未核对", "not checked", "not_checked"},
};

const char *wording_outcome(enum lang lang, enum verify_outcome outcome)
{
    return lang == LANG_ZH ? outcomes[outcome].zh : outcomes[outcome].en;
}

const char *wording_outcome_word(enum verify_outcome outcome)
{
    return outcomes[outcome].word;
}

const char *wording_result(enum lang lang, enum verify_result result)
{
    static const char *const zh[] = {
        [VERIFY_VALID] = "有效", [VERIFY_INVALID] = "无效", [VERIFY_INCOMPLETE] = "尚不完整"};
    static const char *const en[] = {
        [VERIFY_VALID] = "valid", [VERIFY_INVALID] = "invalid", [VERIFY_INCOMPLETE] = "incomplete"};
    return lang == LANG_ZH ? zh[result] : en[result];
}

const char *wording_verdict(enum lang lang, enum verify_result result, const char *english)
{
    if (result != VERIFY_INVALID || wording_remedy(lang, english) == NULL)
        return wording_result(lang, result);
    return lang == LANG_ZH ? "不能核验" : "cannot be verified";
}
