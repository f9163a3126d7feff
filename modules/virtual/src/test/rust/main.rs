//! Eight clients append to a durable log over TCP. Prints what the log has, and then the order in which it came.
use std::{io::Result, sync::Arc, time::Duration};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::{fs, sync::Mutex, time};

async fn serve(mut connection: TcpStream, log: Arc<Mutex<fs::File>>) -> Result<()> {
    loop {
        let entry = connection.read_u8().await?;
        let mut log = log.lock().await;
        log.write_u8(entry).await?;
        log.sync_all().await?;
        connection.write_u8(entry).await?;
    }
}

async fn append(mut connection: TcpStream, entry: u8) -> Result<()> {
    for _ in 0..5 {
        time::sleep(Duration::from_millis(10)).await;
        connection.write_u8(entry).await?;
        assert_eq!(connection.read_u8().await?, entry);
    }
    Ok(())
}

fn main() -> Result<()> {
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(4).enable_all().build()?;
    runtime.block_on(async {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let log = Arc::new(Mutex::new(fs::File::create("log").await?));
        let mut clients = Vec::new();
        for entry in 0..8 {
            clients.push(tokio::spawn(append(TcpStream::connect(listener.local_addr()?).await?, entry)));
            tokio::spawn(serve(listener.accept().await?.0, log.clone()));
        }
        for client in clients {
            client.await??;
        }
        let order = fs::read("log").await?;
        let mut entries = order.clone();
        entries.sort();
        println!("{entries:?}\n{order:?}");
        Ok(())
    })
}
