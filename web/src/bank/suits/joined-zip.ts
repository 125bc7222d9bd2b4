const END_SIZE = 22
const ENTRY_SIZE = 46
const FILES_MAX = 0xfffe

const viewOf = async (part: Blob) => new DataView(await part.arrayBuffer())

/**
 * Joins ZIP files that the server wrote, which have no comment and no ZIP64 records. Only their
 * directories are read (PKWARE APPNOTE 6.3, 4.3.12 and 4.3.16), so the browser may keep the rest
 * on disk.
 */
export class JoinedZip {
  private readonly contents: Blob[] = []
  private readonly directories: ArrayBuffer[] = []
  private size = 0
  files = 0

  constructor(private readonly sizeMax: number) {}

  /** Returns false, and adds nothing, if the archive is full. An empty one takes any ZIP. */
  async add(zip: Blob): Promise<boolean> {
    const end = await viewOf(zip.slice(-END_SIZE))
    const files = end.getUint16(10, true)
    const start = end.getUint32(16, true)
    if (this.files && (this.size + zip.size > this.sizeMax || this.files + files > FILES_MAX))
      return false
    const directory = await viewOf(zip.slice(start, -END_SIZE))
    for (let at = 0; at < directory.byteLength;) {
      directory.setUint32(at + 42, directory.getUint32(at + 42, true) + this.size, true)
      const [name, extra, comment] = [28, 30, 32].map((to) => directory.getUint16(at + to, true))
      at += ENTRY_SIZE + name! + extra! + comment!
    }
    this.contents.push(zip.slice(0, start))
    this.directories.push(directory.buffer)
    this.size += start
    this.files += files
    return true
  }

  toBlob(): Blob {
    const directory = new Blob(this.directories)
    const end = new DataView(new ArrayBuffer(END_SIZE))
    end.setUint32(0, 0x06054b50, true)
    end.setUint16(8, this.files, true)
    end.setUint16(10, this.files, true)
    end.setUint32(12, directory.size, true)
    end.setUint32(16, this.size, true)
    return new Blob([...this.contents, directory, end], { type: 'application/zip' })
  }
}
